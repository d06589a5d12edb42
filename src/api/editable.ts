import type { Disk, Source } from '../../language/index.js';
import { withDesignText, type DesignText } from '../features/edits/design-text.js';
import type { Finding } from '../model/index.js';
import { InvalidDesign } from './refusal.js';
import { storedForText } from './stored-with-reads.js';

/** Calls `use` with a design in the form from which other designs are made. Refuses a text with errors. */
export function withEditable<T>(source: Source, disk: Disk, use: (design: DesignText) => Promise<T>): Promise<T> {
  return withDesignText(source, disk, use, (errors) => {
    throw invalidDesign(errors);
  });
}

export function invalidDesign(findings: readonly Finding[]): InvalidDesign {
  return new InvalidDesign(`The design has an error: ${findings.find(({ severity }) => severity === 'error')?.message ?? ''}`);
}

/** The result of `withEditable`, which is stored. `options` has the other inputs of `use`, as plain data. */
export function storedWithEditable<T>(
  name: string,
  source: Source,
  disk: Disk,
  options: unknown,
  use: (design: DesignText) => Promise<T>,
): Promise<T> {
  return storedForText(name, source, disk, options, (files) => withEditable(source, files, use));
}
