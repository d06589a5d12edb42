// The folders of each release for portal.arch, with the edits and the files of their owners.
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { MANIFEST } from '../../../src/features/export/index.js';
import { design } from '../../features/export/design.js';
import { exportOver, recordOf, RELEASES, type FolderName } from './folders.js';
import { weakenings, type Texts } from './weakenings.js';

/** The text replaces the match in the first file that has one. */
type Edit = readonly [file: RegExp, at: RegExp, text: string];

const TERRAFORM: readonly Edit[] = [
  [/^(?:data|main)\.tf$/, /(?<=backup_(?:retention_period|days) +)= \d+/, '= 35'],
  [/^(?:data|main)\.tf$/, /$/, '\nresource "aws_sns_topic" "audit" {\n  name = "audit"\n}\n'],
  // In a folder with module calls, these are in the library.
  [/\.tf$/, /(?<=resource "aws_cognito_user_pool" .*\n)/, '  # checkov:skip=CKV_AWS_1\n'],
  [/\.tf$/, /(?<=resource "aws_cloudfront_distribution" .*\n)/, '  retain_on_delete = true\n'],
  [/\.tf$/, /(?<=resource "aws_ecs_service" .*\n)/, '  force_delete = true\n'],
];

const EDITS: Readonly<Record<FolderName, readonly Edit[]>> = {
  terraform: TERRAFORM,
  modules: TERRAFORM,
  cdk: [
    [/data-stack\.ts$/, /backupDays: \d+/, 'backupDays: 35'],
    [/user-pool\.ts$/, /minLength: \d+/, 'minLength: 20'],
    [/^lib\/constructs/, /(?<=new cloudfront\.\w*Distribution\(.*\n)/, '      // The WAF of the company is attached later.\n'],
  ],
  compose: [
    [/^docker-compose/, /(?<=^ {2}api:\n)/m, '    build: ../api\n'],
    [/^docker-compose/, /(?<=^ {2}api:\n(?: {4}.*\n)+)(?= {4}deploy:)/m, '      LOG_LEVEL: debug\n'],
    [/^docker-compose/, /(?<=^ {2}admin:\n.*\n {4}environment:\n)/m, '      TZ: UTC\n'],
    [/^docker-compose/, /(?<=^services:\n)/m, '  mail:\n    image: axllent/mailpit\n'],
  ],
  kubernetes: [
    [/^api\.yaml/, /(?<=STORE_DATABASE: app\n)/, '  LOG_LEVEL: debug\n'],
    [/^kustomization/, /newTag: .*/, 'newTag: 2.4.1'],
    [/^store\.yaml/, /$/, '---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: queries\n'],
  ],
};

/** An owner has those that the release did not write. */
const OWN_FILES: Readonly<Record<FolderName, readonly string[]>> = {
  terraform: ['backend.tf', 'main.tf', 'moved.tf', 'modules/network/main.tf'],
  modules: ['backend.tf', 'moved.tf'],
  cdk: ['lib/audit.ts', ...['settings', 'watch', 'listeners', 'account'].map((name) => `lib/constructs/${name}.ts`)],
  compose: ['docker-compose.override.yml', 'local/run.mjs', 'stand-in/Dockerfile'],
  kubernetes: ['audit.yaml', 'secret-keys.yml'],
};

const CACHED_ROUTE = ['module.site loses routes = [{ path = "/news", origin = "entry" }]'];

/** The differences that end an exposure: a path that no route names, and a route that had the caching of all other paths. */
const CLOSED_EXPOSURES: Readonly<Record<string, Partial<Record<FolderName, readonly string[]>> | undefined>> = {
  '0.2': { terraform: ['/entry has no route'], cdk: ['/entry has no route'] },
  '0.3': { terraform: CACHED_ROUTE, modules: CACHED_ROUTE },
};

/** The names of variables in the code of the design, each as often as it occurs. */
function variablesIn(files: Texts): Map<string, number> {
  const code = [...files].flatMap(([file, text]) => (/^[\w-]+\.tf$|^lib\/[\w-]*app-stack\.ts$/.test(file) ? text : [])).join('');
  const names = code.match(/(?<=name += ")[A-Z]+_[A-Z\d_]+(?=")|(?<=^ +|\{ |, )[A-Z]+_[A-Z\d_]+(?= +=|:)/gm) ?? [];
  return new Map(names.map((name) => [name, names.filter((each) => each === name).length]));
}

const composeIn = (files: Texts) => parse(files.get('docker-compose.yml')!);

/** The objects by kind and name, with the fields that hold data or protect it. */
function objectsIn(files: Texts): Record<string, unknown> {
  const { resources, namespace } = parse(files.get('kustomization.yaml')!) as { resources: string[]; namespace: string };
  const objects = resources.flatMap((file) => parseAllDocuments(files.get(file)!).map((each) => each.toJS()));
  // Version 0.2 has put a Gateway in the place of each Ingress.
  const entries = objects
    .filter(({ kind }) => kind !== 'Ingress')
    .map(({ kind, metadata, spec = {} }) => {
      const { selector, storage, persistence, volumeClaimTemplates, imageName, instances, policyTypes = [], template } = spec;
      const security = [template?.spec, template?.spec.containers[0]].map((each) => each?.securityContext ?? {});
      return [
        `${namespace}/${kind}/${metadata.name}`,
        {
          selector,
          storage,
          persistence,
          volumeClaimTemplates,
          imageName,
          instances,
          security,
          ...Object.fromEntries(policyTypes.map((type: string) => [type, true])),
        },
      ];
    });
  return JSON.parse(JSON.stringify(Object.fromEntries(entries)));
}

async function folderOf(release: string, name: FolderName) {
  const record = recordOf(`portal/${release}`);
  const files = new Map(Object.entries(record[name]!));
  const architecture = await design(record.design, 'portal.arch');
  return { files, architecture, exportAgain: () => exportOver(files, architecture, name) };
}

describe.each(RELEASES)('An owned folder of %s', (release) => {
  const names = Object.keys(recordOf(`portal/${release}`)).filter((name) => name !== 'design') as FolderName[];

  test.each(names)('for %s has nothing replaced, lost or weaker', async (name) => {
    const { files, exportAgain } = await folderOf(release, name);
    // Version 0.1 stored no texts, and the merge recovers one from edits in two places.
    const edited = EDITS[name].slice(0, release === '0.1' && name === 'compose' ? 2 : undefined).map(([pattern, at, text]) => {
      const [file = '', earlier = text] = [...files].find(([path, each]) => pattern.test(path) && at.test(each)) ?? [];
      expect(earlier.includes(text), String(at)).toBe(false);
      files.set(file, earlier.replace(at, text));
      return [file, text] as const;
    });
    const own = OWN_FILES[name].filter((file) => !files.has(file));
    for (const file of own) files.set(file, `# The owner's ${file}\n`);
    const before = new Map(files);

    const { exported, comparison } = await exportAgain();
    expect([comparison.conflicts.map(({ path, overlaps }) => [path, overlaps]), exported.losses]).toEqual([[], []]);
    const current = exported.files.map(({ path }) => path);
    for (const [file, text] of edited) expect([current.includes(file), files.get(file)]).toEqual([true, expect.stringContaining(text)]);
    for (const file of own) expect(files.get(file)).toBe(before.get(file));
    if (name === 'compose') {
      const earlier = composeIn(before);
      // Version 0.1 gave a queue the address of its consumer, which it never calls.
      if (release === '0.1') delete earlier.services.jobs.environment;
      expect(composeIn(files)).toMatchObject(earlier);
    } else if (name === 'kubernetes') expect(objectsIn(files)).toMatchObject(objectsIn(before));
    else {
      // Before 2922a3a5, the job `cleaner` was a permanent service, with alarms on that service.
      const isOfService = (line: string): boolean => release < '0.2-2922a3a5' && /alarm\.cleaner_?(?:cpu|memory).* is removed/i.test(line);
      const weaker = weakenings(before, files).filter((line) => !isOfService(line));
      expect(weaker).toEqual(CLOSED_EXPOSURES[release]?.[name] ?? []);
      const [had, has] = [variablesIn(before), variablesIn(files)];
      expect(had.size).toBeGreaterThan(2);
      expect([...had].filter(([variable, count]) => (has.get(variable) ?? 0) < count)).toEqual([]);
      const omissionsIn = (texts: Texts) => texts.get('lib/app-stack.ts')?.match(/omit:.*/g) ?? [];
      expect(omissionsIn(files)).toEqual(omissionsIn(before));
      expect(files.get('.gitattributes')).toContain('/.spandrel.json linguist-generated');
    }
    expect((await exportAgain()).comparison).toMatchObject({ write: [], conflicts: [], isNew: false });
  });
});

test.each(['terraform', 'modules', 'cdk'] as const)('A folder of 0.3 or 0.4 in %s closes its exposures, and says so once', async (name) => {
  const exposures = { function: 'now gets only the requests', session: 'the same session', pool: 'anyone could register' };
  for (const release of ['0.3', '0.4']) {
    const { files, exportAgain } = await folderOf(release, name);
    const closedBy = async (): Promise<string[]> => {
      const { warnings } = (await exportAgain()).exported;
      return Object.entries(exposures).flatMap(([each, words]) => (warnings.some(({ message }) => message.includes(words)) ? each : []));
    };
    const code = (): string => ['main.tf', 'lib/app-stack.ts', 'lib/data-stack.ts'].map((file) => files.get(file) ?? '').join('');
    expect(code()).toContain('$default');
    expect(await closedBy()).toEqual(['function', 'session', ...(release === '0.3' && name !== 'cdk' ? ['pool'] : [])]);
    expect(code()).not.toContain('$default');
    expect(code()).toMatch(name === 'cdk' ? /optIn: true/ : /opt_in += true/);
    expect(code()).not.toMatch(/signUp: true|sign_up += true/);
    expect(await closedBy()).toEqual([]);
  }
});

test('Compose keeps the placeholders of 2922a3a5 until their entry is deleted', async () => {
  const { files, exportAgain } = await folderOf('0.2-2922a3a5', 'compose');
  const before = files.get('docker-compose.yml');
  expect((await exportAgain()).exported.notes.join()).toMatch(/To get stand-ins.*delete `services=placeholders`/);
  expect(files.get('docker-compose.yml')).toBe(before);
  files.set(MANIFEST, files.get(MANIFEST)!.replace(/,\s*"services=placeholders"/, ''));
  expect((await exportAgain()).exported.notes.join()).not.toContain('placeholder');
  expect(composeIn(files).services).toMatchObject({
    api: { environment: { STAND_IN: 'api' } },
    'admin--replicas': {},
    'stand-in--image': {},
  });
});

test.each([
  ['modules/sql_database/main.tf', '"aws_db_instance" "primary"', '"aws_db_instance" "first"', 'is removed'],
  ['main.tf', 'module "store"', 'module "db"', 'is removed'],
  ['main.tf', '"store_db"', '"other"', 'module.store loses'],
])('The comparison sees a change of %s in %s', (file, from, to, finding) => {
  const files = new Map(Object.entries(recordOf('portal/0.3').modules!));
  expect(weakenings(files, new Map(files).set(file, files.get(file)!.replaceAll(from, to))).join()).toContain(finding);
});
