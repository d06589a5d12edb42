import type { Extra, PreviousExport } from '../plan-parts/previous-export.js';

const NAMES: Readonly<Record<Extra, string>> = {
  firewall: 'AWS WAF with the managed rules',
  masters: 'its dedicated master nodes',
  nat: 'its NAT gateways',
  threat_protection: 'the Plus plan of Cognito with threat protection',
};

/** The resources that a design does not need, and that an earlier export into its folder has. A deployment may depend on them, so they stay. */
export class KeptExtras {
  private readonly kept = new Set<string>();

  constructor(
    private readonly previous: PreviousExport,
    private readonly note: (component: string, message: string) => void,
  ) {}

  /** True if the component or region with a key keeps an extra. It then gets a note, and an entry in the next manifest. */
  keeps(component: string, key: string, extra: Extra): boolean {
    const { extras, components, home } = this.previous;
    const entry = `${key}=${extra}`;
    // A manifest without the list is from a version that built every extra.
    if (!(extras?.includes(entry) ?? (key === home || components.some((each) => each.key === key)))) return false;
    this.kept.add(entry);
    this.note(
      component,
      `It keeps ${NAMES[extra]} from an earlier export. The design does not need that, and \`cost()\` leaves it out. To remove it, delete \`${entry}\` from .spandrel.json and export again.`,
    );
    return true;
  }

  /** The entries for the next manifest. */
  entries(): string[] {
    return [...this.kept].sort();
  }
}
