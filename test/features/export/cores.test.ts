import { expect, test } from 'vitest';
import { exported, find } from './targets/kubernetes/cluster.js';
import { composeService } from './targets/compose/containers.js';
import { notesOf, only, planned } from './planned.js';

const design = (server: string): string => `region home "eu-west-1"
  users people { rate: 1/s }
  ${server.replace('{', 'api { in: home ')}
  flow f { people -> api }`;

test.each([
  ['app_server { cores: 3 }', 300_000],
  ['web_server { cores: 64 }', 6_400_000],
  ['app_server { cores: 8  instance: "m7g.large" }', 200_000],
])('Compose gives `%s` a quota, which starts on a host of any size', async (server, quota) => {
  const { cpu_period, cpu_quota, deploy } = await composeService(design(server), 'api');
  expect([cpu_period, cpu_quota, deploy?.resources]).toEqual([100_000, quota, undefined]);
});

test.each([
  ['app_server { cores: 4  cpu_share: 0.5 }', '0.5'],
  ['app_server { concurrency: 4 }', undefined],
  ['app_server { instance: "m7g.large" }', undefined],
])('Compose gives `%s` no quota', async (server, cpus) => {
  const { cpu_period, cpu_quota, deploy } = await composeService(design(server), 'api');
  expect([cpu_period, cpu_quota, deploy?.resources?.limits.cpus]).toEqual([undefined, undefined, cpus]);
});

test.each([
  ['app_server { cores: 5 }', '5000m', undefined],
  ['web_server { cores: 32 }', '32000m', undefined],
  ['app_server { cores: 1  memory: 16GiB }', '1000m', undefined],
  ['app_server { cores: 2  instance: "m7g.xlarge" }', '2000m', undefined],
  ['app_server { cores: 8  instance: "m7g.large" }', '2000m', undefined],
  ['app_server { cores: 4  cpu_share: 0.5 }', '500m', '500m'],
  ['app_server { concurrency: 3 }', '4000m', undefined],
])('a pod of `%s` requests %s', async (server, request, limit) => {
  const cluster = await exported(design(server));
  const cpu = (part: string): unknown => find(cluster, 'Deployment', 'api', `spec.template.spec.containers.0.resources.${part}.cpu`);
  expect([cpu('requests'), cpu('limits')]).toEqual([request, limit]);
});

test.each([
  ['cores: 16', 16, 32],
  ['concurrency: 24', 16, 32],
  ['cores: 24', 32, 60],
  ['cores: 24  memory: 61GiB', 32, 120],
  ['cores: 2  memory: 121GiB', 32, 244],
  ['cores: 48', 32, 60],
])('a Fargate task with `%s` has %i vCPUs and %i GiB', async (size, cpus, memory) => {
  const plan = await planned(design(`app_server { ${size} }`));
  expect(only(plan).services).toMatchObject([{ cpu: cpus * 1024, memory: memory * 1024 }]);
  expect(notesOf(plan, 'api').includes('the largest Fargate task has 32')).toBe(size === 'cores: 48');
});
