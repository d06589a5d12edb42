import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { exportDesign, requireTarget } from '../../src/api/export.js';
import { isExportTarget, MANIFEST, pathsToRead, reconcile } from '../../src/features/export/index.js';
import { chooseEdits } from '../../src/features/export/folder/merge/merge.js';
import { design } from '../features/export/design.js';
import { samplesOf } from './stored.js';
import { EXPORT_TARGETS } from './surface.mjs';
import { exportOver } from './upgrades/folders.js';

/** The match is replaced by the text. An empty match inserts it. */
type Edit = readonly [file: string, at: RegExp, text: string];

/** What owners do: add a variable to a container, change an argument, and add a resource. */
const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  terraform: [
    ['compute.tf', /(?<="store_db"\n +\},\n)/, '      {\n        name  = "LOG_LEVEL"\n        value = "debug"\n      },\n'],
    ['compute.tf', /(?<=# Service: .*\n)/, '# checkov:skip=CKV_AWS_338\n'],
    ['data.tf', /(?<=backup_retention_period +)= \d+/, '= 35'],
    ['data.tf', /$/, '\nresource "aws_sns_topic" "audit" {\n  name = "audit"\n}\n'],
  ],
  cdk: [
    ['lib/app-stack.ts', /(?<='store_db',\n)/, "        LOG_LEVEL: 'debug',\n"],
    ['lib/data-stack.ts', /backupDays: \d+/, 'backupDays: 35'],
    ['lib/data-stack.ts', /(?= {4}\/\/ store )/, "    new iam.Group(this, 'Auditors');\n\n"],
  ],
  compose: [
    ['docker-compose.yml', /(?<=STORE_DATABASE: app\n)/, '      LOG_LEVEL: debug\n'],
    ['docker-compose.yml', /replicas: \d+/, 'replicas: 5'],
    ['docker-compose.yml', /(?=^volumes:)/m, '  mail:\n    image: axllent/mailpit\n'],
  ],
  kubernetes: [
    ['api.yaml', /(?<=STORE_DATABASE: app\n)/, '  LOG_LEVEL: debug\n'],
    ['api.yaml', /(?<=description: .*\n)/, '    eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/api\n'],
    ['kustomization.yaml', /newTag: .*/, 'newTag: 2.4.1'],
    ['store.yaml', /$/, '---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: queries\n'],
  ],
  monitoring: [
    ['alertmanager.yml', /group_wait: .*/, 'group_wait: 45s'],
    ['prometheus.yml', /$/, '  - job_name: node\n    static_configs:\n      - targets: [node:9100]\n'],
  ],
  k6: [['load-test.js', /path: null/, "path: '/articles/1'"]],
  d2: [['architecture.d2', /direction: right/, 'direction: down']],
  mermaid: [['architecture.mmd', /flowchart LR/, 'flowchart TB']],
  structurizr: [['architecture.dsl', /(?<=model \{\n)/, '    auditor = person "Auditor"\n']],
};

/** The same for a folder with module calls, with an edit of a module. */
const EDITS_OF_CALLS: readonly Edit[] = [
  ['main.tf', /(?<=STORE_DATABASE += "store_db"\n)/, '    LOG_LEVEL          = "debug"\n'],
  ['main.tf', /(?<=backup_days +)= \d+/, '= 35'],
  ['main.tf', /$/, '\nresource "aws_sns_topic" "audit" {\n  name = "audit"\n}\n'],
  ['modules/service/main.tf', /(?<=resource "aws_ecs_service" .*\n)/, '  # checkov:skip=CKV_AWS_333\n'],
];

/** The stores of `site.arch` in the manifest. Version 0.1 listed only the components. */
function storesIn(read: (file: string) => string): unknown[] {
  const { project, components, stores } = JSON.parse(read(MANIFEST)).kept;
  const database = components.find(({ id }) => id === 'store');
  return [project, database.key, stores?.find(({ key }) => key === database.key).settings.databaseName ?? 'store_db'];
}

/** The names of stores, and the settings whose change would replace one or detach its data. `test/export-tools/` has the real plans. */
const IDENTITIES: Readonly<Record<string, (read: (file: string) => string) => unknown[]>> = {
  terraform: storesIn,
  cdk: storesIn,
  compose: (read) => {
    const { name, services, volumes } = parse(read('docker-compose.yml'));
    return [name, volumes, services.store.image, services.store.volumes, services.store.environment];
  },
  kubernetes: (read) => {
    const { kind, metadata, spec } = parseAllDocuments(read('store.yaml'))[0]!.toJS();
    return [parse(read('kustomization.yaml')).namespace, kind, metadata.name, spec.imageName, spec.storage];
  },
};

describe.each(EXPORT_TARGETS)('An edited export to %s', (target) => {
  test.each(samplesOf(target))('of $release keeps its stores and its edits', async (sample) => {
    const stored = (...parts: string[]): string => sample.files[parts.join('/')];
    requireTarget(target);
    const architecture = await design(stored('site.arch'), 'site.arch');
    const folder = new Map([MANIFEST, ...pathsToRead([], stored(target, MANIFEST))].map((file) => [file, stored(target, file)]));
    const read = (file: string): string => folder.get(file)!;
    const exportAgain = async () => {
      if (isExportTarget(target)) {
        const { exported, comparison, isWritten } = await exportOver(folder, architecture, target, { markers: true });
        expect([exported.losses, isWritten]).toEqual([[], true]);
        return comparison;
      }
      const { files } = await exportDesign({ architecture }, { target, previous: read(MANIFEST) });
      const comparison = reconcile(files, read(MANIFEST), folder);
      for (const file of [...comparison.write, comparison.manifest]) folder.set(file.path, file.text);
      return comparison;
    };
    const edits = folder.has('main.tf') ? EDITS_OF_CALLS : EDITS[target]!;
    const stores = IDENTITIES[target]?.(read);
    for (const [file, at, text] of edits) {
      expect(read(file)).not.toContain(text);
      folder.set(file, read(file).replace(at, text));
    }
    const { conflicts, marked } = await exportAgain();
    expect(conflicts).toEqual([]);
    // Up to 0.2, the exports had line numbers, other sizes, and resources that are in modules now. The owner chooses the own lines.
    if (sample.release >= '0.3') expect(marked).toEqual([]);
    for (const { path, overlaps } of marked) folder.set(path, chooseEdits({ text: read(path), overlaps }));
    for (const [file, , text] of edits) expect(read(file)).toContain(text);
    expect(IDENTITIES[target]?.(read)).toEqual(stores);
    expect((await exportAgain()).write).toEqual([]);
  });
});
