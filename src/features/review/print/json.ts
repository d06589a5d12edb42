import { isRelevant, type Review } from '../review.js';
import { summaryOf } from '../summary.js';

/** The version of the JSON format of `spandrel diff`. */
const REVIEW_VERSION = 1;

/** The public JSON format of reviews. */
export function reviewsJson(reviews: readonly Review[]): object {
  return {
    version: REVIEW_VERSION,
    files: reviews.map(({ comparison, ...review }) => ({
      ...review,
      relevant: isRelevant({ ...review, comparison }),
      summary: summaryOf({ ...review, comparison }),
      comparison,
    })),
  };
}
