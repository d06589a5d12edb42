import type { EarlierSize, PreviousExport } from '../plan-parts/previous-export.js';

const NAMES: Readonly<Record<EarlierSize, string>> = {
  size: 'machine size',
  readers: 'number of read replicas',
  type: 'machine type',
  version: 'version',
};

export function isEarlierSize(name: string): name is EarlierSize {
  return Object.hasOwn(NAMES, name);
}

/** The sizes of an export of an earlier version that differ from the deployment. They may be deployed, so they stay. */
export class KeptSizes {
  private readonly kept = new Set<string>();

  constructor(
    private readonly previous: PreviousExport['sizes'],
    private readonly wasExported: (key: string) => boolean,
    private readonly note: (component: string, message: string) => void,
    private readonly hadTableOfTypes = true,
  ) {}

  /** True if the component with a key keeps a size. It then gets a note, and an entry in the next manifest. */
  keeps(component: string, key: string, size: EarlierSize): boolean {
    const entry = `${key}=${size}`;
    const listed = size === 'type' && !this.hadTableOfTypes ? undefined : this.previous;
    if (!(listed?.includes(entry) ?? this.wasExported(key))) return false;
    this.kept.add(entry);
    this.note(
      component,
      `It keeps the ${NAMES[size]} of an earlier export, while its metrics and \`cost()\` have another. To follow the design, delete \`${entry}\` from .spandrel.json and export again.`,
    );
    return true;
  }

  /** The entries for the next manifest. */
  entries(): string[] {
    return [...this.kept].sort();
  }
}
