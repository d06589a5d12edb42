import { withDesignText, type DesignText } from '../../features/edits/design-text.js';
import { diskFor } from './disk.js';
import { CommandError, EXIT, type Host } from './host.js';
import type { Input } from './input.js';
import { sourceOf } from './load.js';

/** Calls `use` with a design that `loadDesign` has read, in the form from which other designs are made. */
export function withEditable<T>(input: Input, host: Host, use: (design: DesignText) => Promise<T>): Promise<T> {
  return withDesignText(sourceOf(input, host.variant), diskFor(input.path, host), use, ([error]) => {
    throw new CommandError(`a file that ${input.label} reads has changed: ${error?.message ?? ''}`, EXIT.errors);
  });
}
