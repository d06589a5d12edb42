// The Compose and Kubernetes folders of each release.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { startExport } from '../../../../src/api/export.js';
import { writeExport } from '../../../../src/api/write-export.js';
import { digest } from '../../../../src/features/export/folder/manifest.js';
import { MANIFEST, type Decisions, type Exported, type ExportFolder } from '../../../../src/features/export/index.js';
import { filesIn, storedFiles } from '../../../compatibility/stored.js';
import { recordOf, RELEASES } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';

type Target = 'compose' | 'kubernetes';
type Files = Map<string, string>;

const named = (items: readonly { component: string }[]): string[] => [...new Set(items.map(({ component }) => component))].sort();
const changesOf = ({ refusals }: Exported): string[] => named(refusals.filter(({ type }) => type === 'change'));

/** Exports as the hosts do, without the judgement. It accepts each missing protection. */
async function exportInto(files: Files, target: Target, text: string, given: Decisions = {}, markers = false) {
  const folder: ExportFolder = {
    read: async (name) => files.get(name) ?? null,
    write: async (name, content) => void files.set(name, content),
    create: async (name, content) => !files.has(name) && files.set(name, content).has(name),
    remove: async (name) => void files.delete(name),
  };
  const architecture = await design(text, 'portal.arch');
  const make = async (previous: string | null): Promise<Exported> => {
    const draftWith = async (decisions: Decisions) => (await startExport({ architecture }, { target, decisions, previous })).draft;
    const draft = await draftWith(given);
    const acceptMissing = named(draft.refusals.filter(({ type }) => type === 'exposure'));
    return acceptMissing.length > 0 ? draftWith({ ...given, acceptMissing }) : draft;
  };
  const result = await writeExport(folder, { machine: 'test', process: 1, isRunning: () => true }, make, { markers });
  const { warnings, losses, refusals } = result.exported;
  return { ...result, said: [...losses, ...refusals, ...warnings].map(({ component, message }) => `${component}: ${message}`).join('\n') };
}

/** Files with a manifest of version 1. Without `kept`, it is one of 0.1 or 0.2. */
function withManifest(texts: Readonly<Record<string, string>>, kept?: object): Files {
  const files = Object.entries(texts).map(([name, text]) => ({ path: name, sha256: digest(text), lines: text.split('\n') }));
  return new Map([...Object.entries(texts), [MANIFEST, JSON.stringify({ version: 1, source: 'portal.arch', kept, files })]]);
}

/** Today's folder of a design, as if 0.6.0 had written it with some lists. */
async function folderWith(target: Target, text: string, lists: object): Promise<Files> {
  const files: Files = new Map();
  const { kept } = (await exportInto(files, target, text)).exported;
  files.delete(MANIFEST);
  const empty = { sensitive: [], fixed: [], extras: [], sizes: [], contract: [], written: '0.6.0 0' };
  return withManifest(Object.fromEntries(files), { ...kept, ...empty, ...lists });
}

const EDITS: Readonly<Record<Target, readonly (readonly [file: string, at: RegExp, text: string])[]>> = {
  compose: [
    ['docker-compose.yml', /(?<=^ {2}api:\n)/m, '    build: ../api\n'],
    ['docker-compose.yml', /(?<=^ {2}api:\n(?: {4}.*\n)+)(?= {4}deploy:)/m, '      LOG_LEVEL: debug\n'],
    ['docker-compose.yml', /(?<=^services:\n)/m, '  mail:\n    image: axllent/mailpit\n'],
  ],
  kubernetes: [
    ['api.yaml', /(?<=STORE_DATABASE: app\n)/, '  LOG_LEVEL: debug\n'],
    ['kustomization.yaml', /newTag: .*/, 'newTag: 2.4.1'],
    ['store.yaml', /$/, '---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: queries\n'],
  ],
};

/** The parts of a folder that decide which data a store has. */
function storesIn(files: Files, target: Target): Record<string, unknown> {
  if (target === 'compose') {
    const { services, volumes } = parse(files.get('docker-compose.yml')!);
    return Object.fromEntries(Object.keys(volumes).map((name) => [name, [services[name].image.split(':')[0], services[name].volumes]]));
  }
  const { resources, namespace } = parse(files.get('kustomization.yaml')!);
  const objects = resources.flatMap((file: string) => parseAllDocuments(files.get(file)!).map((each) => each.toJS()));
  const stores = objects.flatMap(({ kind, metadata, spec: { storage, persistence, volumeClaimTemplates, imageName } = {} }) =>
    (storage ?? persistence ?? volumeClaimTemplates)
      ? [[`${metadata.name} ${kind} ${namespace}`, [storage, persistence, volumeClaimTemplates, imageName]]]
      : [],
  );
  return Object.fromEntries(stores);
}

/** The stores that today's export builds differently. */
const REPLACED: Readonly<Record<string, string[] | undefined>> = {
  '0.1 compose': ['assets'],
  '0.1 kubernetes': ['accounts', 'assets', 'jobs', 'store'],
};

describe.each(RELEASES.flatMap((release) => (['compose', 'kubernetes'] as const).map((target) => [target, release] as const)))(
  'The %s folder of %s',
  (target, release) => {
    const { design: text, [target]: texts } = recordOf(`portal/${release}`);
    const acceptLoss = REPLACED[`${release} ${target}`] ?? [];

    test('changes a store or a start only with consent, and once', async () => {
      const files = new Map(Object.entries(texts!));
      const before = new Map(files);
      const first = await exportInto(files, target, text);
      const acceptChange = changesOf(first.exported);
      expect(named(first.exported.losses)).toEqual(acceptLoss);
      expect(acceptChange).toEqual(release >= '0.3' ? [] : ['cleaner', ...(target === 'kubernetes' ? ['mailer'] : [])]);
      if (acceptChange.length > 0) expect(files).toEqual(before);

      expect((await exportInto(files, target, text, { acceptLoss, acceptChange })).isWritten).toBe(true);
      const kept = Object.entries(storesIn(before, target)).filter(([name]) => !acceptLoss.includes(name.split(' ')[0]));
      expect(storesIn(files, target)).toMatchObject(Object.fromEntries(kept));
      expect(kept.length + acceptLoss.length).toBeGreaterThan(1);
      expect(JSON.parse(files.get(MANIFEST)!).version).toBe(2);
      const again = await exportInto(files, target, text);
      expect([again.isWritten, again.comparison.write, again.exported.losses]).toEqual([true, [], []]);
    });

    test('loses no edit', async () => {
      const files = new Map(Object.entries(texts!));
      for (const [file, at, edit] of EDITS[target]) {
        expect(files.get(file)).toMatch(at);
        files.set(file, files.get(file)!.replace(at, edit));
      }
      const acceptChange = release >= '0.3' ? [] : ['cleaner', 'mailer'];
      const { isWritten, comparison } = await exportInto(files, target, text, { acceptLoss, acceptChange }, true);
      expect(isWritten).toBe(true);
      for (const [file, , edit] of EDITS[target]) expect(files.get(file)).toContain(edit);
      if (release >= '0.3') expect(comparison.marked).toEqual([]);
    });
  },
);

describe('The single pod of a store', () => {
  const texts = filesIn(path.join(import.meta.dirname, 'single-pod'));

  test('is replaced only with consent, also after a rename', async () => {
    const files = withManifest(texts);
    const { exported, isWritten, said } = await exportInto(files, 'kubernetes', 'app_server api  sql_database sales  api -> sales');
    expect([isWritten, named(exported.losses), files]).toEqual([false, ['sales'], withManifest(texts)]);
    expect(said).toMatch(/^sales: It ran as a single pod.*write `existing: on`/m);
    expect(exported.losses.at(-1)?.migration).toContain('dump its data');
  });

  test('passes to its owner with `existing: on`', async () => {
    const files = withManifest(texts);
    const { isWritten, said } = await exportInto(
      files,
      'kubernetes',
      'app_server api  sql_database orders { existing: on }  api -> orders',
    );
    expect([isWritten, files.get('orders.yaml')]).toEqual([true, texts['orders.yaml']]);
    expect(said).toContain('add a NetworkPolicy');
    expect(said).not.toContain('kubectl delete');
  });
});

test.each(['compose', 'kubernetes'] as const)('A %s folder without a list of components keeps a renamed store', async (target) => {
  const stored = storedFiles(target, '0.1-e3e60a75');
  const files = new Map(
    Object.entries(stored).flatMap(([name, text]) => (name.includes('/') ? [[name.slice(target.length + 1), text]] : [])),
  );
  const before = storesIn(files, target);
  const { isWritten, said } = await exportInto(files, target, stored['site.arch'].replace(/\b(store|cached)\b/g, 'new_$1'));
  expect([isWritten, storesIn(files, target)]).toEqual([true, before]);
  expect(said).toContain('new_store: It was `store` in the last export');
});

const JOB = 'schedule tick { every: 1h  count: 4 }  worker job { image: "shop/job:1" }  flow f { tick -> job }';
const URL = 'app_server api { env: { DB: db.url } }  sql_database db { encryption: in_transit }  api -> db';
const PROXY =
  'users u  load_balancer lb  app_server a  app_server b  flow x { route: "/x"  u -> lb -> a }  flow y { route: "/y"  u -> lb -> b }';

test.each<[Target, string, object, string, RegExp]>([
  ['kubernetes', 'search_engine s { engine: solr }', { extras: ['s=outside'] }, 'loss', /outside the cluster.*`managed: on`/],
  ['compose', 'object_storage b  loki s { store: b }', { extras: ['s=volume'] }, 'loss', /had its data on its volume/],
  ['compose', 'prometheus s', { extras: undefined }, 'loss', /older than its `retention`/],
  ['kubernetes', JOB, { contract: ['job=schedule'] }, 'change', /must exit after the work/],
  ['compose', JOB, { contract: ['job=tasks'] }, 'change', /must read `RUN_COUNT`/],
  ['kubernetes', JOB, { written: '0.4.0 0' }, 'change', /must read `RUN_COUNT`/],
  ['kubernetes', URL, { written: '0.5.0 0' }, 'change', /turns on TLS/],
  ['compose', PROXY, { written: '0.3.0 0' }, 'change', /route: "\/\*"/],
  ['kubernetes', 'sql_database s', { sizes: ['s=size'] }, 'line', /size of its machines/],
  ['kubernetes', 'cache s', { extras: ['passwords=shared'] }, 'line', /Secret of its own/],
  ['kubernetes', 'cache s', { extras: ['monitors=all'] }, 'line', /loses its PodMonitors/],
  ['compose', 'app_server s { replicas: 5 }', { extras: ['replicas=three'] }, 'line', /three replicas ends/],
  ['compose', 'app_server s', { extras: ['services=placeholders'] }, 'line', /runs a stand-in/],
])('In %s, `%s` with %j gets a %s', async (target, text, lists, type, message) => {
  const { exported, isWritten, said } = await exportInto(await folderWith(target, text, lists), target, text);
  expect(said).toMatch(message);
  expect([exported.losses.length > 0, changesOf(exported).length > 0, isWritten]).toEqual(
    ['loss', 'change', 'line'].map((each) => each === type),
  );
  expect((await exportInto(await folderWith(target, text, {}), target, text)).said).not.toMatch(message);
});

test('A store stays outside the cluster with the offered edit', async () => {
  const managed = 'app_server api  search_engine s { engine: solr  managed: on }  api -> s';
  const files = await folderWith('kubernetes', managed, { extras: undefined, contract: undefined, written: undefined });
  files.set(MANIFEST, files.get(MANIFEST)!.replace('"files":[', '$&{"path":"pod-monitors.yaml","sha256":""},'));
  expect(named((await exportInto(files, 'kubernetes', managed.replace('managed: on', ''))).exported.losses)).toEqual(['s']);
  expect((await exportInto(files, 'kubernetes', managed)).isWritten).toBe(true);
});

test('A Deployment keeps its held replicas', async () => {
  const text = 'app_server api { replicas: 4 }';
  const scaled = text.replace('}', 'scaling: { min: 2, max: 8 } }');
  const files: Files = new Map();
  await exportInto(files, 'kubernetes', text);
  const { kept } = (await exportInto(files, 'kubernetes', scaled)).exported;
  files.delete(MANIFEST);
  const old = withManifest(Object.fromEntries(files), { ...kept, fixed: [], extras: ['api=replicas'], contract: [], written: '0.6.0 0' });
  await exportInto(old, 'kubernetes', scaled);
  expect(old.get('api.yaml')).toContain('  replicas: 4');
});

test.each(['compose', 'kubernetes'] as const)('A single run in %s needs consent only if the folder has repeated it', async (target) => {
  const once = 'schedule tick  worker job { image: "shop/job:1" }  flow f { tick -> job }';
  const changesAfter = async (text: string) => changesOf((await exportInto(await folderWith(target, text, {}), target, once)).exported);
  expect([await changesAfter(once), await changesAfter(once.replace('tick', 'tick { every: 1h }'))]).toEqual([[], ['tick']]);
});

test('An Ingress gets the step that keeps its access', async () => {
  const { design: text, kubernetes } = recordOf('portal/0.1');
  const { said } = await exportInto(new Map(Object.entries(kubernetes!)), 'kubernetes', text);
  expect(said).toMatch(/^entry: .*kubectl label namespace ingress-nginx spandrel\/gateway=true/m);
});
