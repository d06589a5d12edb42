/** Every kind of the catalogue with each of its engines, and the statements that put one to use. */
import { standardCatalogue } from '../../language/load.js';
import { LIBRARY } from '../../src/catalogue/contracts/generated/library.js';
import type { KindDeclaration } from '../../src/model/index.js';

export interface Specimen {
  readonly kind: KindDeclaration;
  /** Null for a kind without engines. */
  readonly engine: string | null;
}

export const SPECIMENS: readonly Specimen[] = (await standardCatalogue(LIBRARY)).kinds
  .filter(({ abstract, lineage }) => !abstract && lineage.includes('component'))
  .flatMap((kind) => {
    const engines = kind.properties.find(({ name }) => name === 'engine')?.type.split('|') ?? [null];
    return engines.map((engine) => ({ kind, engine: engine?.trim() ?? null }));
  });

/** The properties that a kind needs, and the statements that they refer to. `$` is the name of the component. */
const NEEDS: Readonly<Record<string, readonly [properties: string, around?: string]>> = {
  users: ['rate: 1/s'],
  schedule: ['every: 1m'],
  network_link: ['between: [people, home]'],
  alert: ['when: utilisation(api) > 80%'],
  cache: ['content: $_content', 'dataset $_content { objects: 100 }'],
  dataset: ['size: 1GiB'],
  job: ['on: $_cluster  reads: $_input', 'spark_cluster $_cluster { in: home }  dataset $_input { size: 1GiB }'],
  backup: ['of: [$_store]', 'sql_database $_store { in: home }'],
  disaster_recovery: ['primary: home  secondary: $_region', 'region $_region "eu-west-1"'],
};

/** The steps of a flow through the component `$`, and the further components on its way. */
function useOf({ name, family, lineage, operations }: KindDeclaration): readonly [steps: string, around?: string] | null {
  if (lineage.includes('source')) return ['$ -> api'];
  if (name === 'message_queue') return ['people -> api ~> $ ~> $_consumer', 'worker $_consumer { in: home }'];
  if (lineage.includes('worker')) return ['people -> api ~> $_queue ~> $', 'message_queue $_queue { in: home }'];
  if (operations.length === 0) return null;
  if (['dns', 'cdn', 'waf'].includes(name)) return ['people -> $ -> $_entry -> api', 'load_balancer $_entry { in: home }'];
  if (family === 'edge' && name !== 'identity_provider') return ['people -> $ -> api'];
  return [lineage.includes('data_store') || name === 'cache' ? 'people -> api -> $: write  api -> $: read' : 'people -> api -> $'];
}

/** A design in which `people` use the named specimens through `api`. The flow of the component `x` is `use_x`. */
export function designWith(specimens: ReadonlyMap<string, Specimen>, rate = '2/s'): string {
  const statements = [...specimens].flatMap(([id, { kind, engine }]) => {
    const [properties = '', needed = ''] = NEEDS[kind.name] ?? [];
    const [steps = '', passed = ''] = useOf(kind) ?? [];
    const body = [kind.lineage.includes('placed') ? 'in: home' : '', engine === null ? '' : `engine: ${engine}`, properties];
    return [`${kind.name} $ { ${body.filter(Boolean).join('  ')} }`, needed, passed, steps && `flow use_$ { ${steps} }`]
      .filter(Boolean)
      .map((each) => each.replaceAll('$', id));
  });
  const shared = ['region home "us-east-1"', `users people { rate: ${rate} }`, 'app_server api { in: home  replicas: 2  time: 5ms }'];
  return `${[...shared, ...statements].join('\n')}\n`;
}
