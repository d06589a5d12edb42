import { readFileSync, writeFileSync } from 'node:fs';

const FILE = new URL('bounds.txt', import.meta.url);
export const RENEW = 'SPANDREL_RENEW=1 npm run unit -- test/hosts/cli/counted-work';
export const isRenewing = process.env.SPANDREL_RENEW === '1';

/** A new bound is this multiple of its count. One above the second multiple would let the work grow unseen. */
const HEADROOM = 1.1;
const FAR_ABOVE = 1.3;

/** The cells by command and column. */
const bounds = new Map<string, Record<string, number>>();
const [, head = [], ...rows] = readFileSync(FILE, 'utf8')
  .trim()
  .split(/\r?\n/)
  .map((line) => line.split(/ {2,}/));
for (const [name = '', ...cells] of rows) bounds.set(name, Object.fromEntries(cells.map((cell, at) => [head[at + 1], Number(cell)])));

/** The counts of a command that do not fit their bounds, in words. */
export function missesOf(name: string, counts: Readonly<Record<string, number>>): string[] {
  return Object.entries(counts).flatMap(([column, count]) => {
    if (isRenewing) bounds.set(name, { ...bounds.get(name), [column]: Math.floor(count * HEADROOM) });
    const bound = bounds.get(name)?.[column] ?? NaN;
    if (Number.isNaN(bound)) return `${column}: ${count} has no bound`;
    if (count > bound) return `${column}: ${count} is above the bound of ${bound}`;
    return bound > count * FAR_ABOVE ? `${column}: ${count} is far below the bound of ${bound}` : [];
  });
}

export function writeBounds(names: readonly string[], columns: readonly string[]): void {
  const cellOf = (name: string, column: string): string => String(bounds.get(name)?.[column] ?? NaN).replace('NaN', '-');
  const table = [['command', ...columns], ...names.map((name) => [name, ...columns.map((column) => cellOf(name, column))])];
  const lines = table.map(([name = '', ...cells]) => name.padEnd(12) + cells.map((cell) => cell.padStart(14)).join(''));
  writeFileSync(FILE, `# Upper bounds of the work of each command in cases.ts. Renew: ${RENEW}\n${lines.join('\n')}\n`);
}
