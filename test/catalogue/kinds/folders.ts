import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';

/** The folder of a kind, for messages that tell where something belongs: `src/catalogue/kinds/data/cache`. */
export function folderOf(kind: string): string {
  const file = LIBRARY.find(({ text }) => new RegExp(`^(?:abstract )?kind ${kind}\\b`, 'm').test(text));
  if (!file) throw new Error(`no file in src/catalogue/kinds declares the kind ${kind}`);
  return ['src/catalogue/kinds', ...file.path.split('/').slice(0, -1)].join('/');
}
