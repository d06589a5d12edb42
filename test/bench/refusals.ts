// Lists every refusal of a folder of designs with the word that it names. A reader judges whether the word is right.
//   npx --no-install tsx test/bench/refusals.ts [FOLDER]
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { refusalsOf, type Refusal } from '../language/guesses/refusals.js';
import { args, sized } from './size.mjs';

const folder = args[0] ?? path.join(import.meta.dirname, '../language/guesses/designs');
const files = readdirSync(folder)
  .filter((file) => file.endsWith('.arch'))
  .sort()
  .slice(0, sized(Infinity, 2));
const all: Refusal[] = [];
let valid = 0;
console.log(['place', 'round', 'answer', 'written', 'message', 'fix'].join('\t'));
for (const file of files) {
  const { refusals, isValid } = await refusalsOf(readFileSync(path.join(folder, file), 'utf8'));
  for (const { line, round, answer, written, message, fix } of refusals)
    console.log([`${file}:${line}`, round, answer, written.replace(/\s+/g, ' '), message, fix ?? ''].join('\t'));
  all.push(...refusals);
  if (isValid) valid++;
}
function counts(refusals: readonly Refusal[]): string {
  const count = (answer: Refusal['answer']): number => refusals.filter((each) => each.answer === answer).length;
  return `${refusals.length} refusals; ${count('word')} name what to write, ${count('absent')} say that Spandrel does not model it, ${count('list')} only list what exists, ${count('none')} give no advice`;
}
console.log(`\nAs written: ${counts(all.filter(({ round }) => round === 1))}.`);
console.log(`After quick fixes: ${counts(all.filter(({ round }) => round > 1))}.`);
console.log(`${valid} of ${files.length} designs have no errors after all quick fixes.`);
