import { expect, test } from 'vitest';
import { graphOf } from '../../../src/features/diagram/index.js';
import { exportArchitecture, ExportRefused } from '../../../src/features/export/index.js';
import { design } from '../kinds/design.js';

const ELSEWHERE = `region cloud "westeurope" { provider: azure } region dc "Frankfurt" { provider: on_premises  machines: { r650: { cores: 3, memory: 5GiB } } }
  users u { rate: 1/s } app_server api { in: cloud  instance: "Standard_E4s_v5" } sql_database ledger { in: dc  instance: "r650" }
  flow f { u -> api -> ledger: write }`;

test.each(['terraform', 'cdk'] as const)('%s does not apply to a design outside of AWS', async (target) => {
  const architecture = await design(ELSEWHERE);
  expect(() => exportArchitecture(architecture, target)).toThrow(ExportRefused);
  expect(() => exportArchitecture(architecture, target)).toThrow('do not apply to a design that runs on Azure and on premises');
});

test.each(['terraform', 'cdk'] as const)('%s exports the part on AWS of a mixed design, and warns about the rest', async (target) => {
  const { files, warnings } = exportArchitecture(
    await design(`${ELSEWHERE} region home "eu-west-1" dataset d { size: 1GB } app_server search { in: home } sql_database orders { in: home  holds: d }
      flow g { u -> api -> search -> orders } backup copies { of: [orders, ledger]  copy_to: cloud }
      disaster_recovery plan { primary: home  secondary: cloud  strategy: warm_standby }`),
    target,
  );
  const code = files.flatMap(({ path, text }) => (/\.(?:tf|ts)$/.test(path) ? text : [])).join('\n');
  expect(code).toContain('orders');
  expect(code).not.toMatch(/ledger|westeurope|Standard_E4s|"us-east-1"|'us-east-1'/);
  expect(warnings.map(({ component }) => component).sort()).toEqual(['cloud', 'copies', 'dc', 'plan', 'search']);
});

test('pods request the size of their machine type, and Compose runs every component', async () => {
  const architecture = await design(ELSEWHERE);
  const textOf = (target: 'kubernetes' | 'compose', name: string): string =>
    exportArchitecture(architecture, target)
      .files.flatMap(({ path, text }) => (path.includes(name) ? text : []))
      .join('\n');
  expect(textOf('kubernetes', 'api')).toMatch(/cpu: 4000m\s+memory: 32768Mi/);
  expect(textOf('kubernetes', 'ledger')).toMatch(/cpu: 3000m\s+memory: 5120Mi/);
  for (const name of ['api', 'ledger']) expect(textOf('compose', 'compose.y')).toContain(`\n  ${name}:\n`);
});

test('a diagram names the provider of each region, unless all are on AWS', async () => {
  const providers = async (text: string): Promise<unknown[]> =>
    graphOf(await design(text), { results: null, findings: [], view: null }).nodes.flatMap(({ about }) => about?.technology ?? []);
  expect(await providers(`${ELSEWHERE} region home "eu-west-1"`)).toEqual(['Azure', 'on premises', 'AWS']);
  expect(await providers('region home "eu-west-1"')).toEqual([]);
});
