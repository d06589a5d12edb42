import { expect, test } from 'vitest';
import { deployedDesign } from '../../../../../src/catalogue/aws-plan/deployed/design.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';

const text = (balancer = ''): string =>
  `users u { rate: 5/s } load_balancer lb { ${balancer} } app_server a { replicas: 3 } app_server b { replicas: 1 }\nu -> lb\nlb -> a\nlb -> b`;

async function haproxyLines(balancer: string, pattern: RegExp): Promise<string[] | null> {
  const { files } = exportArchitecture(await design(text(balancer)), 'compose');
  return files.find(({ path }) => path === 'haproxy/lb.cfg')!.text.match(pattern);
}

test.each(['l7', 'l4'])('HAProxy has the replicas of all targets in one backend on %s', async (layer) => {
  expect(await haproxyLines(`layer: ${layer}`, /\w*backend .*|server-template \S+ \d/g)).toEqual([
    'default_backend b0',
    'backend b0',
    'server-template a- 3',
    'server-template b- 1',
  ]);
});

test('HAProxy leaves the dead part of a split only when the engine does', async () => {
  const rules = (engine: string) => haproxyLines(`engine: ${engine}  split: { b: 10% }  health_check: {}`, /use_backend .*/g);
  expect(await rules('alb')).toEqual(['use_backend b0 if { rand(100) lt 90 }']);
  expect(await rules('haproxy')).toEqual([
    'use_backend b0 if { rand(100) lt 90 } { nbsrv(b0) gt 0 }',
    'use_backend b1 if { nbsrv(b1) gt 0 }',
    'use_backend b0 if { nbsrv(b0) gt 0 }',
  ]);
});

test('AWS has fixed weights by the replicas, and the deployed design has them too', async () => {
  const plan = await planned(text());
  expect(only(plan).balancers[0]!.targets.map(({ weight }) => weight)).toEqual([75, 25]);
  expect(notesOf(plan, 'lb')).toContain('keeps its share');
  const { components } = deployedDesign(await design(text()), plan).architecture;
  expect(components.find(({ id }) => id === 'lb')?.properties).toMatchObject({ engine: 'alb', split: { a: 0.75, b: 0.25 } });
});

test('a Gateway has the same weights', async () => {
  const { files } = exportArchitecture(await design(text()), 'kubernetes');
  expect(files.find((file) => file.text.includes('backendRefs'))?.text.match(/weight: \d+/g)).toEqual(['weight: 75', 'weight: 25']);
});
