import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { exportArchitecture, MANIFEST } from '../../../../src/features/export/index.js';
import { exportOver, type FolderName } from '../../../compatibility/upgrades/folders.js';
import { workspace } from '../../../hosts/cli/run.js';
import { design } from '../design.js';
import { FIELDS } from '../migration/old-folder.js';

const withStores = (stores: string) => `users clerks { rate: 10/s }
  region eu "eu-west-1" { load_balancer entry  app_server web { replicas: 2 }  worker mailer
    ${stores} }
  flow remind { clerks -> entry -> web -> jobs: publish  jobs ~> mailer }`;
const STORE = 'key_value_store redis { engine: redis  replication_factor: 2 }';
const GUEST = 'message_queue jobs { runs_in: redis }';
const OWN = 'message_queue jobs { engine: redis }';
const SQS = 'message_queue jobs { engine: sqs }';
const BROKER = 'message_queue mq { engine: rabbitmq }';

/** Version 0.4.0 listed no queues of a host, and called only a group with snapshots persistent. */
const asReleased = (manifest: string) =>
  JSON.stringify(
    JSON.parse(manifest, (key, value) => {
      if (key === '') return { ...value, version: 1, kept: { ...value.kept, ...FIELDS['0.4'] } };
      return key === 'queues' ? undefined : key !== 'persistent' && value;
    }),
  );

async function edit(name: FolderName, before: string, after: string, rewrite = (manifest: string) => manifest) {
  const files = new Map<string, string>();
  await exportOver(files, await design(withStores(before)), name);
  files.set(MANIFEST, rewrite(files.get(MANIFEST)!));
  const again = async () => (await exportOver(files, await design(withStores(after)), name, { keepData: false })).exported.losses;
  return { files, again, losses: await again() };
}

const DESTROYED = [
  ['a store that hosts a queue', `${STORE} ${GUEST}`, OWN, 'redis'],
  ['a cache that hosts a queue', `cache redis\n${GUEST}`, OWN, 'redis'],
  ['a store without snapshots', `${STORE} ${SQS}`, SQS, 'redis'],
  ['a queue on its own Redis', OWN, SQS, 'jobs'],
];

describe.each(['terraform', 'cdk'] as const)('In %s', (name) => {
  test.each(DESTROYED)('the removal of %s is a loss', async (_, before, after, component) => {
    expect((await edit(name, before, after)).losses).toMatchObject([{ component }]);
  });

  test.each([
    [STORE, GUEST, 'redis'],
    [BROKER, 'message_queue jobs { engine: rabbitmq  runs_in: mq }', 'mq'],
  ])('a queue that leaves `%s` loses its messages', async (host, guest, component) => {
    const { losses } = await edit(name, `${host} ${guest}`, `${host} ${OWN}`);
    expect(losses).toMatchObject([{ component, message: expect.stringContaining('`jobs`') }]);
  });

  test('--keep-data refuses to destroy waiting jobs', async () => {
    const { spandrel, cwd } = workspace({ 'main.arch': withStores(`${STORE} ${GUEST}`) });
    const command = `export ${name} main.arch -o out --keep-data`;
    expect((await spandrel(command)).exit).toBe(0);
    writeFileSync(path.join(cwd, 'main.arch'), withStores(OWN));
    expect((await spandrel(command)).exit).toBe(3);
  });
});

test.each(DESTROYED)('the removal of %s from a folder of 0.4.0 stays a loss without protection', async (_, before, after, component) => {
  const { losses, again } = await edit('terraform', before, after, asReleased);
  expect(losses).toMatchObject([{ component, protection: expect.stringContaining('no protection') }]);
  expect(await again()).toEqual(losses);
});

test.each([undefined, asReleased])('a plain cache beside the host of a queue holds no data', async (rewrite) => {
  expect((await edit('terraform', `cache pages\n${STORE} ${GUEST}`, `${STORE} ${GUEST}`, rewrite)).losses).toEqual([]);
});

test('Terraform leaves a removed host in the account, and the CDK takes a final snapshot', async () => {
  const { files } = await edit('modules', `${STORE} ${GUEST}`, OWN);
  expect(files.get('removed.tf')).toContain('module.redis.aws_elasticache_replication_group.persistent');
  expect(files.get('main.tf')).toMatch(/holds_data += true/);
  expect([...(await edit('cdk', OWN, OWN)).files.values()].join()).toContain('holdsData: true');
});

test.each(['compose', 'kubernetes'] as const)('%s warns of jobs in a cache without a volume', async (name) => {
  const warned = async (host: string) => {
    const { exported } = await exportOver(new Map(), await design(withStores(`${host} ${GUEST}`)), name);
    return exported.warnings.some(({ component, harm }) => component === 'jobs' && harm === 'data');
  };
  expect(await warned('cache redis { eviction: none }')).toBe(true);
  expect(await warned('cache redis { eviction: none  persistence: on }')).toBe(false);
});

describe.each(['compose', 'kubernetes'] as const)('In %s', (name) => {
  test.each([
    ['stays', `${STORE} ${GUEST}`, `${STORE} ${OWN}`, 'redis'],
    ['is removed', `${STORE} ${GUEST}`, OWN, 'redis'],
    ['is a removed cache', `cache redis\n${GUEST}`, OWN, 'jobs'],
  ])('a queue that leaves a host that %s is one loss until it is accepted', async (_, before, after, component) => {
    const { losses, again, files } = await edit(name, before, after);
    expect(losses).toMatchObject([{ component }]);
    expect(await again()).toEqual(losses);
    expect(exportArchitecture(await design(withStores(after)), name, files.get(MANIFEST), { acceptLoss: [component] }).losses).toEqual([]);
  });
});
