/** Reads the resources of an export from its texts, which are all that an earlier version has left. */
import type { PreviousComponent } from '../../../../catalogue/plan-parts/previous-export.js';
import type { ExportFile } from '../../output/files.js';
import { bracketsOf, textOf, unquoted, type Group, type Node } from './brackets.js';
import { isYaml, yamlResources } from './yaml-resources.js';
import { pascal } from '../../output/javascript.js';

/** A resource or module of Terraform, a construct of the CDK, an object of Kubernetes or a service of Compose. */
export interface Resource {
  readonly file: string;
  readonly type: string;
  /** Its label or ID. A label starts with the key of its component, also after a rename. */
  readonly name: string;
  /** Undefined for a resource that components share. */
  readonly owner: PreviousComponent | undefined;
  /** Expressions by their path, such as `rule[rate-limit].priority`. */
  readonly settings: Map<string, string>;
}

export function hasResources(path: string): boolean {
  return /\.tf$|^lib\/.*\.ts$/.test(path) || isYaml(path);
}

export function resourcesOf({ path, text }: ExportFile, components: readonly PreviousComponent[]): Resource[] {
  if (isYaml(path))
    return yamlResources(path, text).map(({ address, name, settings }) => {
      const owner = ownerOf(name.replace(/\W/g, '_'), undefined, components);
      return { file: path, type: 'yaml', name: address, owner, settings };
    });
  const found: Resource[] = [];
  const constants = new Map<Node | undefined, Resource>();
  let owner: PreviousComponent | undefined;
  const add = (type: string, name: string, body: readonly Node[]): Resource => {
    const resource = { file: path, type, name, owner: ownerOf(name, owner, components), settings: new Map<string, string>() };
    for (const object of objectsIn(body)) readObject(object.group, '', resource.settings);
    found.push(resource);
    return resource;
  };
  const readBlock = ([word, ...rest]: readonly Node[]): void => {
    const labels = rest.flatMap((node) => (typeof node === 'string' ? unquoted(node) : []));
    if (word === 'resource' || word === 'module') add(labels.at(-2) ?? word, underKey(labels.at(-1) ?? '', owner), rest);
  };
  const readCalls = (nodes: readonly Node[]): void => {
    for (const [index, node] of nodes.entries()) {
      if (typeof node === 'string') continue;
      const callee = nodes[index - 1];
      if (node.open !== '(' || typeof callee !== 'string') read(node.items);
      else if ((nodes[index - 2] === 'new' || node.items[0]?.[0] === 'this') && objectsIn(node.items[2] ?? []).length > 0)
        constants.set(nodes[1], add(callee, unquoted(textOf(node.items[1] ?? [])), node.items[2] ?? []));
      else {
        const [receiver, method] = callee.split('.');
        const target = constants.get(receiver);
        const [id] = node.items[0] ?? [];
        if (!target || method === undefined) read(node.items);
        else if (objectsIn([node]).length > 0)
          readValue([node], typeof id === 'string' ? `${method}[${unquoted(id)}]` : method, target.settings);
      }
    }
  };
  const read = (items: readonly Node[][]): void => {
    for (const item of items) {
      if (item[0] === '#') owner = components.find(({ id }) => id === textOf(item.slice(1)).split('@')[0]);
      else if (path.endsWith('.tf')) readBlock(item);
      else readCalls(item);
    }
  };
  read(bracketsOf(text, path.endsWith('.tf')));
  return found;
}

/** The characters of a key that also start a shortened name. */
const UNSHORTENED = 24;

/** Shared resources can follow those of a component without a comment of their own. */
function ownerOf(name: string, commented: PreviousComponent | undefined, all: readonly PreviousComponent[]): PreviousComponent | undefined {
  const isOwner = ({ key }: PreviousComponent): boolean => pascal(name).startsWith(pascal(key).slice(0, UNSHORTENED));
  if (commented && isOwner(commented)) return commented;
  return all.filter(isOwner).sort((a, b) => b.key.length - a.key.length)[0];
}

export function underKey(label: string, owner: PreviousComponent | undefined): string {
  const start = owner?.labels.at(-1);
  return owner && start !== undefined && `${label}_`.startsWith(`${start}_`) ? owner.key + label.slice(start.length) : label;
}

/** The fields that tell the objects of a list apart, and repeated blocks. */
const IDENTITIES = ['name', 'id', 'Sid', 'origin_id', 'path_pattern'];

/** The outermost objects of an expression. */
function objectsIn(nodes: readonly Node[], isListed = false): { readonly group: Group; readonly isListed: boolean }[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    if (node.open === '{') return node.items[0]?.[0] === 'for' ? [] : { group: node, isListed };
    return objectsIn(node.items.flat(), isListed || node.open === '[');
  });
}

function readObject({ items }: Group, path: string, settings: Map<string, string>): void {
  for (const [key, ...rest] of items) {
    if (typeof key !== 'string' || key === '#') continue;
    const at = (name: string): string => (path === '' ? unquoted(name) : `${path}.${unquoted(name)}`);
    const [next] = rest;
    if (key.startsWith('...')) for (const { group } of objectsIn(rest)) readObject(group, path, settings);
    else if (next === undefined) settings.set(at(key), key);
    else if (next === '=' || next === ':') readValue(rest.slice(1), at(key), settings);
    else if (typeof next !== 'string') readRepeated(next, at(key), settings);
    else for (const { group } of objectsIn(rest)) readRepeated(contentOf(group), at(next), settings);
  }
}

/** The body of a `dynamic` block. */
function contentOf(group: Group): Group {
  return objectsIn(group.items.find(([key]) => key === 'content') ?? [])[0]?.group ?? group;
}

function readValue(nodes: readonly Node[], path: string, settings: Map<string, string>): void {
  const objects = objectsIn(nodes);
  if (objects.length === 0) settings.set(path, textOf(nodes));
  for (const { group, isListed } of objects) (isListed ? readRepeated : readObject)(group, path, settings);
}

/** The value at the path of a block, or of an object in a list. A block such as `count {}` has no other. */
export const PRESENT = '{}';

function readRepeated(group: Group, path: string, settings: Map<string, string>): void {
  const identity = group.items.find(([key]) => IDENTITIES.some((each) => each === key))?.[2];
  const first = typeof identity === 'string' && /^["']/.test(identity) ? `${path}[${unquoted(identity)}]` : path;
  let free = first;
  for (let index = 1; settings.has(free); index++) free = `${first}[${index}]`;
  settings.set(free, PRESENT);
  readObject(group, free, settings);
}
