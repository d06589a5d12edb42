// Keeps the properties that a design's kinds declare apart from standard ones of the same name.
import { ABOUT_PROPERTIES, ownEngineKey, table, type Fields, type Value, type WrittenProperty } from '../../src/model/index.js';
import { hidesStandardProperty } from '../references/composites.js';
import type { KindTable } from '../references/kinds.js';
import { SYSTEM } from '../references/systems.js';

const ENGINE = 'engine';

interface Settings {
  readonly properties: Record<string, Value>;
  readonly written: readonly WrittenProperty[];
  readonly redeclared?: readonly string[];
}

/** Gives each such property the name of the kind as a prefix: `rails.workers`. The standard property keeps its default. */
export function withOwnNames(kind: KindTable, settings: Settings, standardDefaults: () => Fields): Settings {
  if (kind.hiddenProperties.size === 0) return settings;
  const properties = table<Value>();
  for (const [name, value] of Object.entries(settings.properties)) properties[loweredName(kind, name)] = value;
  const redeclared = [...kind.hiddenProperties.keys()].filter((name) => isPrefixed(kind, name));
  const defaults = standardDefaults();
  for (const name of redeclared) if (defaults[name] !== undefined) properties[name] = defaults[name];
  const engine = ownEngineOf(kind, properties[ENGINE]) ?? defaults[ENGINE];
  if (kind.hiddenProperties.has(ENGINE) && engine !== undefined) properties[ENGINE] = engine;
  const written = settings.written.map((each) => ({ ...each, name: loweredName(kind, each.name) }));
  return { properties, written, ...(redeclared.length > 0 && { redeclared }) };
}

/** The name of a property of a kind in the model. */
export function loweredName(kind: KindTable, name: string): string {
  return isPrefixed(kind, name) ? `${kind.kind.name ?? ''}.${name}` : name;
}

/** No analysis reads a description or `system` from the properties. An own `engine` names software that Spandrel does not know. */
function isPrefixed(kind: KindTable, name: string): boolean {
  return hidesStandardProperty(kind, name) && name !== SYSTEM && name !== ENGINE && !ABOUT_PROPERTIES.includes(name);
}

function ownEngineOf({ hiddenProperties }: KindTable, value: Value | undefined): string | undefined {
  if (typeof value !== 'string') return undefined;
  const standard = hiddenProperties.get(ENGINE)?.type?.options ?? [];
  return standard.some((each) => each.$type === 'NamedType' && each.word?.$refText === value) ? ownEngineKey(value) : value;
}
