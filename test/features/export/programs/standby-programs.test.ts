import { describe, expect, test } from 'vitest';
import { gapsOf } from '../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { draftOf, exportArchitecture } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

const standby = (strategy: string, engine = 'postgres') =>
  design(`users u { rate: 5/s }  dns site
  region east "us-east-1" {
    load_balancer lb { tls: terminate }
    app_server api { replicas: 2  image: "x/api:1"  env: { DATABASE_URL: db.url } }
    worker job { image: "x/api:1" }
    sql_database db { engine: ${engine} }
  }
  region west "us-west-2"
  schedule night { every: 1d }
  flow f { u -> site -> lb -> api -> db: write }
  flow g { night -> job -> db: write }
  disaster_recovery plan { primary: east  secondary: west  strategy: ${strategy} }`);

describe.each(['terraform', 'cdk'] as const)('In %s', (target) => {
  test.each(['pilot_light', 'active_active'])('the takeover of %s looks for no service of a job', async (strategy) => {
    const { text } = exportArchitecture(await standby(strategy), target).files.find(({ path }) => path === 'take-over.sh')!;
    expect(text.match(/step service \S+/g)).toEqual(["step service 'api@west'"]);
  });

  test('a reference to a database without a copy is a gap of the standby', async () => {
    const architecture = await standby('warm_standby', 'aurora_postgres');
    const { plan } = draftOf(architecture, target, null);
    expect(plan!.regions.map(({ services }) => services[0]!.program.derived?.length)).toEqual([1, 0]);
    expect(gapsOf(architecture, plan!).map(({ cause }) => cause)).toContain('the export leaves out `west.db`');
  });
});
