// Prints the first three lines of the comment on each change in the given files, and the number of right comments:
// npx --no-install tsx test/features/review/count.ts test/features/review/changes/*.json
import { judge, readChanges } from './changes.js';

const totals: string[] = [];
for (const file of process.argv.slice(2)) {
  const changes = readChanges(file);
  let right = 0;
  for (const change of changes) {
    const { isRight, lines } = await judge(change);
    right += Number(isRight);
    console.log([`${isRight ? '✓' : '✗'} ${change.name}`, ...lines.filter((line) => line !== '')].join('\n    '));
  }
  totals.push(`${file}: ${right} of ${changes.length} ${changes[0]?.components ? 'named' : 'silent'}`);
}
console.log(`\n${totals.join('\n')}`);
