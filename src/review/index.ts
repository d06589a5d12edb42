/** The comparison of two designs. */
export { compareDesigns, compareSimulated } from './compare.js';
export type { Comparison } from './comparison.js';
export { designOf, type Design } from './design.js';
export { reviewsJson } from './print/json.js';
export { reviewText } from './print/text.js';
export { isRelevant, reviewOf, type Review, type Version } from './review.js';
export type { Simulate } from './simulation.js';
export { summaryOf } from './summary.js';
export { reviewsMarkdown } from './print/markdown.js';
