/** The design that an export folder belongs to. The export of another design would replace its deployment. */
import { shortList } from '../../../base/index.js';
import type { PreviousComponent } from '../../../catalogue/plan-parts/previous-export.js';
import { designIn } from './manifest.js';

/** The file of the design that is exported. Paths are relative to the export folder, with slashes. */
export interface DesignFile {
  /** Undefined for a design that is not saved in the file system of the folder. */
  readonly path: string | undefined;
  /** Tells which file a path leads to. */
  readonly identify: (path: string) => Promise<'same' | 'other' | 'missing'>;
}

export interface Owner {
  /** A `missing` design was renamed, moved or deleted. `differenceOf` tells it from another one. */
  readonly is: 'same' | 'other' | 'missing';
  /** The name of its file, or its path if both designs have the same name. */
  readonly name: string;
}

/** The owner of the folder with a manifest. Null if the manifest names none. */
export async function ownerOf(manifest: string | null, { path = '', identify }: DesignFile): Promise<Owner | null> {
  const { source, design } = designIn(manifest);
  if (source === '') return null;
  // The path can be absent, and leads nowhere after the folder was moved.
  const nearby = [path.slice(0, path.lastIndexOf('/') + 1), '', '../', '../../'].map((folder) => folder + source);
  for (const candidate of design === undefined ? nearby : [design, ...nearby]) {
    const is = await identify(candidate);
    if (is !== 'missing') return { is, name: nameOf(candidate) === nameOf(path) ? candidate : nameOf(candidate) };
  }
  return { is: 'missing', name: source };
}

/**
 * The reason why a design is not that of a manifest, or null. The same design has each recorded component, also under another name, and most of
 * them unchanged. A manifest without components cannot tell.
 */
export function differenceOf(recorded: readonly PreviousComponent[], present: readonly PreviousComponent[]): string | null {
  const namesOf = (all: readonly PreviousComponent[]): string => shortList(all.map(({ id }) => `\`${id}\``));
  const sameAs = ({ id, kind }: PreviousComponent, all: readonly PreviousComponent[]): PreviousComponent | undefined =>
    all.find((each) => each.id === id && each.kind === kind);
  const added = present.filter((each) => !sameAs(each, recorded));
  const missing: PreviousComponent[] = [];
  for (const component of recorded.filter((each) => !sameAs(each, present))) {
    const renamed = added.findIndex(({ kind, print }) => kind === component.kind && print === component.print);
    if (renamed < 0) missing.push(component);
    else added.splice(renamed, 1);
  }
  if (missing.length > 0) return `lacks ${namesOf(missing)}`;
  const changed = recorded.filter((each) => sameAs(each, present)?.print !== each.print);
  return changed.length > 0 && 2 * changed.length >= recorded.length ? `differs in ${namesOf(changed)}` : null;
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
