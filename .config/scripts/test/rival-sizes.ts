// Finds kinds and rules that calculate a size beside the sizer. It goes by names.
import type { ProjectSource } from './project-sources.js';

const CHECKED = ['src/catalogue/', 'src/features/checks/'];

/** The arithmetic of the sizer, and its step for consumers. They are in the catalogue, so that rules reach them. */
const OWNERS = [
  'src/catalogue/contracts/reserve.ts',
  'src/catalogue/contracts/target-utilisation.ts',
  'src/catalogue/kinds/messaging/message_queue/lag.ts',
];

const TARGET = /\b(?:TARGET|FAULT)_UTILISATION\b|_GOAL\.target\b| \/ 0\.7\b/;

/** Returns the places as `file:line`. */
export function rivalSizes({ file, text }: ProjectSource): string[] {
  if (OWNERS.includes(file) || !CHECKED.some((folder) => file.startsWith(folder))) return [];
  return text.split('\n').flatMap((line, index) => (TARGET.test(line) ? `${file}:${index + 1}` : []));
}
