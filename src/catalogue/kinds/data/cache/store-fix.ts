import type { Change, Fix } from '../../../../model/index.js';
import { faultsOn } from '../../../contracts/design-index.js';
import { standardKindNamed } from '../../../contracts/metrics/units.js';
import { propertyChange, type RuleContext } from '../../../contracts/rule.js';
import type { Cache } from './engine.js';
import { engineOf } from './engines/index.js';
import { viewsOf } from '../../../contracts/view.js';
import { selector } from '../../../contracts/selector.js';

/** The properties of a cache with their names in a store. Null for those that a store does not need. */
const IN_A_STORE: ReadonlyMap<string, string | null> = new Map(
  Object.entries({ capacity: 'storage', holds: 'holds', failover: 'election_timeout', persistence: 'backup', ttl: null, eviction: null }),
);

/** The subjects of all expectations and alerts. */
const subjectsOf = selector((architecture) => {
  const conditions = [
    ...[architecture, ...architecture.scenarios].flatMap(({ expectations }) => expectations),
    ...viewsOf(architecture, 'alert').flatMap(({ when }) => when ?? []),
  ];
  return new Set(conditions.map(({ subject }) => subject));
});

/** The fix that declares a cache as a store. There is none when another statement or a property may need the cache. */
export function storeFix(cache: Cache, context: RuleContext): Fix[] {
  const { architecture } = context;
  const { id, kind, parent, source, nameSource, written } = cache.component;
  if (kind !== 'cache' || parent !== null || source.file !== architecture.file || !engineOf(cache).persists) return [];
  const isNamed = subjectsOf(architecture).has(id) || faultsOn(architecture, id).length > 0;
  const hasSource = context.callsOf(id).some(({ call }) => call.onMiss !== null || call.then.length > 0);
  const common = standardKindNamed(architecture, 'placed')?.properties.map(({ name }) => name) ?? [];
  const fits = written.every(
    ({ name }) => name === 'engine' || name === 'replication_factor' || common.includes(name) || IN_A_STORE.has(name),
  );
  if (isNamed || hasSource || !fits || architecture.environments) return [];
  const renamed = written.flatMap(({ name, alias = name, source: { start } }): Change[] => {
    const text = IN_A_STORE.get(name);
    if (text === undefined) return [];
    if (text === null) return [{ change: 'remove', component: id, property: name }];
    return [{ change: 'replace', source: { ...source, start, end: { ...start, character: start.character + alias.length } }, text }];
  });
  // A store has other defaults.
  const stated = (['engine', 'replication_factor'] as const)
    .filter((property) => !written.some(({ name }) => name === property))
    .map((property) => propertyChange(id, property, String(cache[property])));
  const declared: Change = { change: 'replace', source: { ...source, end: nameSource.start }, text: 'key_value_store ' };
  return [
    {
      title: `Declare ${cache.name} as a \`key_value_store\` that has all values`,
      changes: [declared, ...renamed, ...stated],
      namesPlace: true,
      interactive: true,
    },
  ];
}
