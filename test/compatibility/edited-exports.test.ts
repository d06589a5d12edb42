import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { exportDesign, requireTarget } from '../../src/api/export.js';
import { exportArchitecture, isExportTarget, MANIFEST, pathsToRead, reconcile } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { samplesOf } from './stored.js';
import { EXPORT_TARGETS } from './surface.mjs';
import { withDefaultRole } from './upgrades/weakenings.js';
import { withTexts } from '../../src/features/export/folder/manifest.js';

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

/** The addresses of stores, keys and networks, and the settings whose change would replace a store or detach its data. */
const IDENTITIES: Readonly<Record<string, (read: (file: string) => string, paths: readonly string[]) => unknown[]>> = {
  terraform: (read, paths) =>
    paths
      .filter((file) => /(?:data|network|security|edge|main)\.tf$/.test(file))
      .flatMap((file) => read(file).split(/^(?=\w)/m))
      .filter((block) => !/^ {2}count += 0$/m.test(block))
      .filter((block) =>
        /^resource "aws_(?:db_instance|elasticache_replication_group|\w+_subnet_group|s3_bucket|kms_key|vpc|subnet)"/.test(block),
      )
      .flatMap((block) =>
        block.match(
          /^resource.*|^ {2}(?:count|for_each|name|identifier|replication_group_id|bucket\w*|engine|db_name|username|kms_key_id|\w*subnet_group_name|storage_encrypted|at_rest\w+|cidr_block) .*/gm,
        )!,
      )
      .map((line) => line.replace(/ +/g, ' ')),
  cdk: (read) => [
    ...read('lib/stacks.ts').match(/prefix \+ '[\w-]+'/g)!,
    ...['data-stack', 'constructs/database', 'constructs/cache'].flatMap((file) =>
      // The construct that creates the users of programs is not a store.
      read(`lib/${file}.ts`)
        .replace(/new DatabaseUsers\([^;]*;/g, '')
        .match(/new [\w.]*(?:Database\w*|Cache|SubnetGroup|ReplicationGroup)\(this, [^,]+|\b(?:databaseName|username|firstShard): '.*/g)!,
    ),
  ],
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
      const { files, kept, losses } = isExportTarget(target)
        ? exportArchitecture(architecture, target, withTexts(read(MANIFEST), folder))
        : await exportDesign({ architecture }, { target, previous: read(MANIFEST) });
      const { write, manifest, conflicts } = reconcile(files, read(MANIFEST), folder, { kept });
      expect([losses, conflicts.map((each) => [each.path, each.overlaps])]).toEqual([[], []]);
      for (const file of [...write, manifest]) folder.set(file.path, file.text);
      return write;
    };
    const paths = [...folder.keys()];
    const edits = folder.has('main.tf') ? EDITS_OF_CALLS : EDITS[target]!;
    const stores = IDENTITIES[target]?.((file) => withDefaultRole(read(file), folder), paths);
    for (const [file, at, text] of edits) {
      expect(read(file)).not.toContain(text);
      folder.set(file, read(file).replace(at, text));
    }
    await exportAgain();
    for (const [file, , text] of edits) expect(read(file)).toContain(text);
    expect(IDENTITIES[target]?.((file) => withDefaultRole(read(file), folder), paths)).toEqual(stores);
    expect(await exportAgain()).toEqual([]);
  });
});
