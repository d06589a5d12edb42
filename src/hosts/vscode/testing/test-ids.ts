/** An item of the Testing view. */
export interface TestEntry {
  readonly id: string;
  readonly label: string;
}

/**
 * Assigns ids to the expectations of a group. VS Code stores test results by id. An unchanged expectation keeps its id when it moves; a
 * changed one takes the id of the expectation that it replaced.
 */
export function idsFor(group: string, texts: readonly string[], previous: readonly TestEntry[]): string[] {
  const available = new Map(previous.map(({ id, label }) => [id, label]));
  const take = (id: string | undefined): string | undefined => (id !== undefined && available.delete(id) ? id : undefined);
  const matched = texts.map((text) => take([...available].find(([, label]) => label === text)?.[0]));
  const usedIds = new Set(previous.map(({ id }) => id));
  let next = 0;
  const newId = (): string => {
    while (usedIds.has(`${group}#${next}`)) next++;
    return `${group}#${next++}`;
  };
  return matched.map((id, at) => id ?? take(previous[at]?.id) ?? newId());
}
