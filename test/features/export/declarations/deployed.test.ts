// A property that a target lacks is an omission of the export, and supports no verdict as deployed.
import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { judgeDeployed } from '../../../../src/api/export-judgement.js';
import { deployedDesign } from '../../../../src/catalogue/aws-plan/deployed/design.js';
import { callsIn } from '../../../../src/catalogue/contracts/call-graph.js';
import { componentAt } from '../../../../src/catalogue/contracts/view.js';
import { withDifferences } from '../../../../src/features/export/judgement/differences/index.js';
import { draftOf, type ExportTarget } from '../../../../src/features/export/index.js';
import type { Architecture } from '../../../../src/model/index.js';
import { design, example } from '../design.js';
import { everythingToExport } from '../every.js';
import { sampled } from '../../../support/sample.js';

const TARGETS = ['cdk', 'kubernetes', 'compose'] as const;

async function exported(text: string, target: ExportTarget): Promise<{ deployed: Architecture; omissions: string[] }> {
  const architecture = await design(text);
  const draft = draftOf(architecture, target, null);
  const deployed = draft.plan ? deployedDesign(architecture, draft.plan) : draft.deployment!();
  const { omissions = [] } = withDifferences(architecture, draft);
  return { deployed: deployed.architecture, omissions: omissions.map(({ component, message }) => `${component}: ${message}`) };
}

const shop = (store: string, call = ''): string => `users people { rate: 10/s }  load_balancer entry  app_server api { image: "api:1" }
  ${store}  flow buy { people -> entry -> api ${call} -> it: write }`;

describe.each(TARGETS)('in %s', (target) => {
  test('a design with only built and described properties is whole', async () => {
    expect((await exported(shop('sql_database it { time: 2ms  isolation: serializable }'), target)).omissions).toEqual([]);
  });

  test('an unsupported property is left out, and is not deployed', async () => {
    const { deployed, omissions } = await exported(shop('file_storage it { retention: 7d  deduplication: 50% }'), target);
    expect(omissions).toEqual([expect.stringMatching(/^it: `retention` is/), expect.stringMatching(/^it: `deduplication` is/)]);
    const { properties, written } = componentAt(deployed, 'it')!;
    expect([properties.retention, properties.deduplication, written]).toEqual([undefined, 0, []]);
  });

  test('a value that is deployed anyway is no omission', async () => {
    expect((await exported(shop('sql_database it { pooler: off  acid: on  write_to: primary }'), target)).omissions).toEqual([]);
  });

  test('a kind of the design inherits the declarations, and its defaults count as written', async () => {
    const kind = 'kind pooled extends sql_database { property team_size: integer = 3  pooler: on }  pooled it { team_size: 4 }';
    const { deployed, omissions } = await exported(shop(kind), target);
    expect(omissions).toEqual([expect.stringMatching(/^it: `pooler` is not exported/)]);
    expect(componentAt(deployed, 'it')?.properties).toMatchObject({ pooler: false, team_size: 4 });
  });

  test('the retries of a proxy are left out, and its timeout stays', async () => {
    const { deployed, omissions } = await exported(shop('sql_database it', '{ retries: 2, timeout: 5s }'), target);
    expect(omissions).toEqual(['entry: `retries` of its call to `api` is not exported: the proxy sends each request once.']);
    expect(deployed.flows.flatMap(callsIn).find(({ to }) => to === 'api')?.options).toEqual({ timeout: 5 });
  });

  test.each(sampled('values of deployed designs', [0, 1, 2], 1))(
    'the deployed design of every kind can be solved, with values %d',
    { tags: 'release' },
    async (turn) => {
      const { deployed } = await exported(everythingToExport((await example('first.arch')).catalogue, turn), target);
      expect(solveArchitecture(deployed).components.program?.metrics.throughput?.value).toBeGreaterThan(0);
    },
  );
});

test('a property is dropped only for the engines that lack it', async () => {
  const retentionOf = async (engine: string): Promise<unknown> => {
    const { deployed } = await exported(shop(`message_queue it { engine: ${engine}  retention: 2d }`), 'cdk');
    return componentAt(deployed, 'it')?.properties.retention;
  };
  expect([await retentionOf('sqs'), await retentionOf('rabbitmq')]).toEqual([2 * 86_400, 7 * 86_400]);
});

test('a component that exists already keeps its properties', async () => {
  const { deployed, omissions } = await exported(shop('sql_database it { existing: on  pooler: on }'), 'cdk');
  expect([omissions, componentAt(deployed, 'it')?.properties.pooler]).toEqual([[], true]);
});

test('a dropped property does not lower a load', async () => {
  const text = 'schedule tick { every: 1m  one_replica_of: api }  app_server api { replicas: 2 }  flow run { tick -> api }';
  expect(componentAt((await exported(text, 'cdk')).deployed, 'tick')?.properties.one_replica_of).toBe('api');
});

test('a budget that rests on a deduplication fails on AWS, which has none', async () => {
  // S3 stores 100 TB for about $2,100 a month, and a tenth of that is within the budget.
  const architecture = await design(`region home "us-east-1" { object_storage it { holds: images  deduplication: 90% }  function read }
    dataset images { size: 100TB }  users people { rate: 1/min }  flow look { people -> read -> it: read }  expect cost() < $1000/mo`);
  const { verdicts, consequences } = await judgeDeployed(architecture, draftOf(architecture, 'cdk', null).plan!);
  expect(verdicts).toMatchObject([{ passed: false }]);
  expect(consequences.find(({ about }) => about === 'verdict')?.message).toMatch(/holds as designed .* fails as deployed/);
});
