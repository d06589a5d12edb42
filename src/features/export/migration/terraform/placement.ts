// Finds the calls that the last export would have had, and places its resources in them by the table of addresses.
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { TerraformRole } from '../../../../model/terraform-settings.js';
import { COMPONENT_ADDRESSES, REGIONAL_ADDRESSES, type RoleAddresses } from './addresses.js';
import { readArgument, readTagged, withoutInstance, type Move, type OldResource, type OldRoot } from './old-root.js';

export interface NewCall {
  readonly role: TerraformRole;
  /** The key of its component. Undefined for the call of a region. */
  readonly key: string | undefined;
  readonly id: string;
  readonly address: string;
}

export interface Place {
  readonly call: NewCall;
  /** The address in the module, without the key of an instance. */
  readonly inner: string;
  /** The ends of the old and the new address of each instance. Both are empty if all instances keep their keys. */
  readonly instances: readonly Move[];
}

/** The places of the old resources. A resource without one stays in the root. */
export class Placement {
  readonly calls: NewCall[] = [];
  readonly places = new Map<OldResource, Place>();
  /** The current form of each call with variants, by the ID of the call. */
  readonly variants = new Map<string, string>();
  private readonly keys: ReadonlySet<string>;
  private readonly byLabel: ReadonlyMap<string, OldResource>;

  constructor(
    readonly root: OldRoot,
    private readonly last: PreviousExport,
    roles: readonly TerraformRole[],
  ) {
    this.keys = new Set(last.components.map(({ key }) => key));
    this.byLabel = new Map(root.resources.map((each) => [`${each.type}.${each.label}`, each]));
    const marked = roles.flatMap((role) => this.findCalls(role));
    // `jobs_dead_letters` is a part of `jobs` only if no component has that key.
    for (const call of marked.sort((a, b) => (b.key ?? '').length - (a.key ?? '').length)) this.placeComponent(call);
    const regions = new Set([last.home ?? [], last.components.flatMap(({ kind, key }) => (kind === 'region' ? key : []))].flat());
    for (const region of regions) for (const role of roles) this.placeRegional(role, region);
  }

  /** `label` is that in the module, with the key of the instance. `module` is a call in that module. */
  place(resource: OldResource | undefined, call: NewCall, label: string, module?: string, instances?: readonly Move[]): void {
    if (!resource || this.places.has(resource)) return;
    const name = withoutInstance(label);
    const inner = `${module === undefined ? '' : `module.${module}.`}${resource.type}.${name}`;
    this.places.set(resource, { call, inner, instances: instances ?? [pairInstance(resource, label.slice(name.length))] });
    if (!this.calls.includes(call)) this.calls.push(call);
  }

  private findCalls(role: TerraformRole): NewCall[] {
    const { marks = [], suffix = '' } = COMPONENT_ADDRESSES[role] ?? {};
    return marks.flatMap((mark) => {
      const pattern = new RegExp(`^${mark.replace('*', '(\\w+)')}$`);
      return [...this.byLabel].flatMap(([address, resource]): NewCall | [] => {
        const key = pattern.exec(address)?.[1];
        if (key === undefined || !this.isOwnedBy(resource, key)) return [];
        return { role, key, id: key + suffix, address: `module.${this.labelCall(key)}${suffix}` };
      });
    });
  }

  /** A part of a component, such as the bucket for the logs of a CDN, has the tags of that component. */
  private isOwnedBy(resource: OldResource, key: string): boolean {
    const tagged = readTagged(resource);
    return tagged === undefined ? this.keys.has(key) : tagged === key;
  }

  /** The name of a component, unless that is the key of another one. */
  private labelCall(key: string): string {
    const name = this.last.components.find((each) => each.key === key)?.labels.at(-1) ?? key;
    const label = this.keys.has(name) ? key : name;
    return Object.hasOwn(REGIONAL_ADDRESSES, label) ? `${label}-component` : label;
  }

  private placeComponent(call: NewCall): void {
    const { addresses, group, variants }: Partial<RoleAddresses> = COMPONENT_ADDRESSES[call.role] ?? {};
    const find = (pattern: string): OldResource | undefined => this.findPart(pattern, call.key ?? '');
    for (const [pattern, label] of Object.entries(addresses ?? {})) this.place(find(pattern), call, label);
    if (group !== undefined) this.place(find('aws_security_group.*'), call, 'this', group);
    const varied = variants && find(variants.of);
    const [, form] = (varied && variants.forms.find(([pattern]) => pattern.test(varied.body))) ?? [];
    if (!varied || form === undefined) return;
    this.place(varied, call, form);
    this.variants.set(call.id, `${varied.type}.${form}`);
  }

  private placeRegional(role: TerraformRole, region: string): void {
    const isHome = region === this.last.home;
    const address = `module.${isHome ? role : `${role}-in-${region}`}${role === 'network' ? '[0]' : ''}`;
    const call: NewCall = { role, key: undefined, id: `${region}-${role}`, address };
    for (const [inHome, label] of Object.entries(REGIONAL_ADDRESSES[role] ?? {})) {
      const pattern = inHome.replace(/\.(.*)/, (_, purpose: string) => (purpose === 'main' ? '.*' : `.*_${purpose}`));
      this.place(isHome ? this.byLabel.get(inHome) : this.findPart(pattern, region), call, label);
    }
  }

  /** The label of a part has a second underscore if it would be the key of another component. */
  private findPart(pattern: string, key: string): OldResource | undefined {
    return this.byLabel.get(pattern.replace('*_', '*__').replace('*', key)) ?? this.byLabel.get(pattern.replace('*', key));
  }
}

function pairInstance({ body }: OldResource, key: string): Move {
  if (readArgument(body, 'for_each') !== undefined) return ['', ''];
  return [readArgument(body, 'count') === undefined ? '' : '[0]', key];
}
