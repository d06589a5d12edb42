// Equal messages of several components, which every host and the README show once.

interface Note {
  readonly component: string;
  readonly message: string;
}

export type Joined<N> = N & { readonly components: readonly string[] };

/** The first note of each group, whose `component` has the names of all, with commas. Notes with the same key are a group. */
export function joinNotes<N extends Note>(notes: readonly N[], keyOf: (note: N) => string = ({ message }) => message): Joined<N>[] {
  return [...Map.groupBy(notes, keyOf).values()].flatMap((group) => {
    const [first] = group;
    const components = [...new Set(group.map(({ component }) => component))];
    return first ? { ...first, component: components.join(', '), components } : [];
  });
}

/** Joins the notes of an export, which have the form `COMPONENT: MESSAGE`. */
export function joinNoteLines(lines: readonly string[]): string[] {
  const notes = lines.map((line) => {
    const [, component = '', message = line] = /^(.*?): (.*)$/s.exec(line) ?? [];
    return { component, message };
  });
  return joinNotes(notes).map(({ component, message }) => (component === '' ? message : `${component}: ${message}`));
}
