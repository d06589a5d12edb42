/** The missing requirement of each skipped test. */
export const skipped: string[] = [];

export function skipWithout(need: string, test: { skip(): never }): never {
  skipped.push(need);
  return test.skip();
}
