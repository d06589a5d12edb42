// The edits of the second day. Each one changes the result of the one before.
import { engineOfComponent } from '../../../src/catalogue/kinds/engine-registry.js';
import { designWith, type Values } from '../../../src/catalogue/plan/deployed-design.js';
import { isApplication, isVolume } from '../../../src/features/export/programs/software.js';
import { isKind, type Architecture, type Component, type Fields } from '../../../src/model/index.js';
import { at } from '../../features/export/targets/kubernetes/cluster.js';
import { design as parsed } from '../../features/export/design.js';

type Edit = (design: Architecture) => Architecture;

const isStore = (component: Component): boolean =>
  isVolume(component) || (engineOfComponent(component)?.kubernetes !== undefined && component.properties.managed !== true);
const isServer = (component: Component): boolean => isApplication(component) && !isKind(component, 'function');

/** A copy with other texts, and without some elements of lists. */
function mapped<T>(value: T, textOf: (text: string) => string, keeps: (element: unknown) => boolean): T {
  if (typeof value === 'string') return textOf(value) as T;
  if (Array.isArray(value)) return value.filter(keeps).map((each: unknown) => mapped(each, textOf, keeps)) as T;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([key, each]: [string, unknown]) => [
    key,
    key === 'catalogue' ? each : mapped(each, textOf, keeps),
  ]);
  return Object.fromEntries(entries) as T;
}

/** The last component of a sort whose name is no word of the language, and that contains no others. */
function chosen({ components, catalogue }: Architecture, is: (component: Component) => boolean): string | undefined {
  const words = JSON.stringify(catalogue);
  return components.filter(is).findLast(({ id }) => !words.includes(`"${id}"`) && components.every(({ container }) => container !== id))
    ?.id;
}

function rename(is: (component: Component) => boolean): Edit {
  return (design) => {
    const id = chosen(design, is);
    return id === undefined
      ? design
      : mapped(
          design,
          (text) => (text === id ? `${id}_next` : text),
          () => true,
        );
  };
}

function remove(is: (component: Component) => boolean): Edit {
  return (design) => {
    const id = chosen(design, is);
    const keeps = (element: unknown): boolean => ![element, ...['id', 'from', 'to'].map((field) => at(element, field))].includes(id);
    return id === undefined ? design : mapped(design, (text) => text, keeps);
  };
}

function set(is: (component: Component) => boolean, valuesOf: (component: Component) => Values): Edit {
  return (design) => {
    const { architecture, changes } = designWith(design, (component) => (is(component) ? valuesOf(component) : {}));
    return changes.length > 0 ? architecture : design;
  };
}

function resize(factor: number): Edit {
  return set(isStore, ({ properties }) => {
    const sizes = ['storage', 'disk_size', 'capacity', 'partitions'].filter((name) => typeof properties[name] === 'number');
    return Object.fromEntries(sizes.map((name) => [name, Math.ceil(factor * Number(properties[name]))]));
  });
}

const scaling = (await parsed('app_server a { scaling: { min: 2, max: 4 } }')).components[0]!.properties.scaling as Fields;

/** An edit that does not apply returns the same design. */
export const EDITS: Readonly<Record<string, Edit>> = {
  'rename a store': rename(isStore),
  'rename a service': rename(isServer),
  'remove scaling': set(isServer, () => ({ scaling: undefined })),
  'add scaling': set(isServer, ({ properties: { replicas = 1 } }) => ({
    scaling: { ...scaling, min: replicas, max: 2 * Number(replicas) },
  })),
  'enlarge the stores': resize(8),
  'reduce the stores': resize(1 / 2),
  'remove a store': remove(isStore),
  'remove a service': remove(isServer),
};
