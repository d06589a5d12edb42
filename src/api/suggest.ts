import type { Disk, Source } from '../../language/index.js';
import { withDesignText } from '../features/edits/design-text.js';
import { suggestEdits, type SuggestionOptions } from '../features/suggest/index.js';

/** Searches edits for the failing expectations of a design or a scenario. A text with errors has none. */
export function suggest(source: Source, disk: Disk, options: SuggestionOptions): ReturnType<typeof suggestEdits> {
  return withDesignText(
    source,
    disk,
    (design) => suggestEdits(design, options),
    () => ({ suggestions: [], notes: [] }),
  );
}
