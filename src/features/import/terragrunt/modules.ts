import { isUnknown } from '../aws/references.js';
import type { Resource } from '../aws/resources.js';
import { entries, fromJson, isFields, unique } from '../data.js';
import { baseName, folderOf, join, type Disk, type Document } from '../input/disk.js';
import { LimitError } from '../limits.js';
import { ImportError, type Notes } from '../system.js';
import { parseHcl } from '../terraform/hcl-parser.js';
import { call, literal, type Expression, type HclBlock } from '../terraform/hcl-syntax.js';
import { readHcl } from '../terraform/modules.js';
import { OUTPUT, ROOT, Units, type Unit } from './units.js';

const REMEDY = 'run `terragrunt run --all init`, or import the output of `terragrunt show -json` for each unit';

/** The resources of some units and their dependencies. Each unit is a module of one root module, so that their outputs are references. */
export function readTerragrunt(documents: readonly Document[], disk: Disk, notes: Notes): Resource[] {
  const reader = new Units(disk);
  const paths = new Set(documents.map(({ path }) => path));
  const units: Unit[] = [];
  for (const path of paths) {
    if (!isUnit(path, reader)) continue;
    const unit = reader.read(path);
    units.push(unit);
    for (const other of unit.dependencies) if (disk.kind(other) === 'file') paths.add(other);
  }
  const labels = labelsOf(units);
  // A folder that does not exist. The sources of local modules are relative to it.
  const root = `${units[0]?.path.startsWith('/') === true ? '/' : ''}.terragrunt`;
  const blocks = units.flatMap((unit): HclBlock[] => {
    const label = labels.get(unit.path) ?? '';
    const providers = providersOf(unit);
    const folder = moduleFolder(unit, disk);
    // A module on the disk reads the given values itself, with their types.
    const given = (key: string): unknown => {
      const written = folder === undefined ? disk.variables?.read(key, unit.path) : undefined;
      return written && (fromJson(written) ?? written);
    };
    const attributes = new Map<string, Expression>([
      ...entries(unit.inputs).flatMap(([key, value]) =>
        /^(?:count|for_each)$/.test(key) ? [] : [[key, expressionOf(given(key) ?? value, labels)] as const],
      ),
      ['source', literal(folder === undefined ? registrySource(unit.source) : `../${folder}`)],
      ['providers', call('{}', ...providers.flatMap(({ labels: [name = ''] }) => [literal(name), literal(`${name}.${label}`)]))],
    ]);
    const [first] = providers;
    if (first) attributes.set('provider', literal(`${first.labels[0] ?? ''}.${label}`));
    return [
      ...providers.map((block) => ({ ...block, attributes: new Map([...block.attributes, ['alias', literal(label)]]) })),
      { type: 'module', labels: [label], attributes, blocks: [], place: () => `${unit.path}:1` },
    ];
  });
  return readHcl([], [], disk, notes, { root, blocks, remedy: REMEDY }).flat();
}

/** The folders of the local modules of some units. Terraform does not run in them by itself. */
export function modulesOfUnits(documents: readonly Document[], disk: Disk): Set<string> {
  const reader = new Units(disk);
  return new Set(
    documents.flatMap(({ path }) => {
      try {
        return moduleFolder(reader.read(path), disk) ?? [];
      } catch (error) {
        // The reader of the unit reports it.
        if (error instanceof ImportError && !(error instanceof LimitError)) return [];
        throw error;
      }
    }),
  );
}

/** False for a file that only others include. */
function isUnit(path: string, reader: Units): boolean {
  const hasSource = ({ type, attributes }: HclBlock): boolean => type === 'terraform' && attributes.has('source');
  const { blocks } = reader.bodyOf(path);
  const isParent =
    !blocks.some(({ type }) => type === 'include') && blocks.some(({ type }) => type === 'remote_state' || type === 'generate');
  const hasUnits = (): boolean => reader.disk.list(folderOf(path)).some(({ name, isFolder }) => isFolder && !name.startsWith('.'));
  if (hasCode(folderOf(path), reader.disk)) return true;
  return blocks.some((block) => block.type === 'include' || hasSource(block)) && !(isParent && hasUnits());
}

function hasCode(folder: string, disk: Disk): boolean {
  return disk.kind(folder) === 'folder' && disk.list(folder).some(({ name }) => /\.(?:tf|tofu|tf\.json)$/.test(name));
}

/** The folder of a local module, or of one that Terragrunt has downloaded. */
function moduleFolder({ path, source }: Unit, disk: Disk): string | undefined {
  const own = folderOf(path);
  if (isUnknown(source) && !source.includes('?')) return undefined;
  if (source.startsWith(ROOT)) return join('.', source.slice(ROOT.length + 1));
  if (source === '' || source.startsWith('.')) return join(own, source);
  const inside = (folder: string): string[] =>
    disk.kind(folder) === 'folder' ? disk.list(folder).flatMap(({ name, isFolder }) => (isFolder ? join(folder, name) : [])) : [];
  const subfolder = /[^:/]\/\/([^?]*)/.exec(source)?.[1] ?? '';
  return inside(join(own, '.terragrunt-cache'))
    .flatMap(inside)
    .map((folder) => join(folder, subfolder))
    .find((folder) => hasCode(folder, disk));
}

function registrySource(source: string): string {
  return source.startsWith('tfr://') ? source.replace(/^tfr:\/\/[^/]*\/|\/*\.?\?.*/g, '') : source;
}

function providersOf({ generated, path }: Unit): HclBlock[] {
  return generated
    .filter((content) => /^\s*provider\s/m.test(content))
    .flatMap((content) => parseHcl(content.replace(/⟦[^⟧]*⟧/g, 'null'), `${path}, generate`))
    .filter(({ type, attributes }) => type === 'provider' && !attributes.has('alias'));
}

/** The name of the folder of each unit. Equal names get the folders that tell them apart. */
function labelsOf(units: readonly Unit[]): Map<string, string> {
  const labels = [...Map.groupBy(units, ({ path }) => baseName(folderOf(path)))].flatMap(([name, same]) =>
    same.map(({ path }): [string, string] => {
      const own = path.split('/').filter((segment) => !same.every((other) => other.path.split('/').includes(segment)));
      return [
        path,
        unique([name, ...own])
          .join('-')
          .replace(/[^\w-]/g, '_')
          .replace(/^_+$/, 'main'),
      ];
    }),
  );
  return new Map(labels);
}

/** An input as an expression, in which the outputs of other units are those of modules. */
function expressionOf(value: unknown, labels: ReadonlyMap<string, string>): Expression {
  if (Array.isArray(value)) return call('[]', ...value.map((each) => expressionOf(each, labels)));
  if (isFields(value)) return call('{}', ...entries(value).flatMap(([key, each]) => [literal(key), expressionOf(each, labels)]));
  if (typeof value !== 'string' || !OUTPUT.test(value)) return literal(value);
  const parts = value
    .split(/(⟦[^⟧]*⟧)/)
    .filter(Boolean)
    .map((part) => {
      const [, path = '', keys = ''] = OUTPUT.exec(part) ?? [];
      const label = labels.get(path);
      if (label === undefined) return literal(part);
      return [label, ...keys.slice(1).split('|')].reduce<Expression>((base, key) => call('.', base, literal(key)), {
        is: 'name',
        name: 'module',
      });
    });
  return parts.length === 1 && parts[0] ? parts[0] : call('""', ...parts);
}
