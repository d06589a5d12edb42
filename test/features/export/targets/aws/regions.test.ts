import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../../src/analysis/judge/solve.js';
import { deployedDesign } from '../../../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { REGION_AREAS } from '../../../../../src/catalogue/providers/aws/regions.js';
import { resolveAwsRegion } from '../../../../../src/catalogue/providers/aws/region-resolver.js';
import { solved, value } from '../../../../catalogue/kinds/design.js';
import { design } from '../../design.js';
import { exportOver, listRefusals, withoutRecords } from '../../earlier-export.js';
import { planned } from '../../planned.js';

/** European patients save notes in one region. */
const clinic = (head: string, properties = '', store = 'key_value_store saved { engine: dynamodb }'): string => `
  users patients { rate: 5/s  from: { europe: 100% } }
  region ${head} { ${properties}  api_gateway door  function notes { time: 10ms  cold_start: 10ms }  ${store} }
  flow save { patients -> door -> notes ${store && '-> saved: write'} }`;

const medianIn = async (text: string): Promise<number> => value(await solved(text), 'flows.save.p50');
const hazardsOf = async (text: string): Promise<string[]> =>
  (await planned(text)).notes.flatMap(({ hazard, component, message }) => (hazard?.type === 'region' ? `${component}: ${message}` : []));

test.each([
  ['home', 'location: "Frankfurt"', 'eu-central-1'],
  ['home "Frankfurt"', '', 'eu-central-1'],
  ['home "Europe (Frankfurt)"', '', 'eu-central-1'],
  ['home "Primary: Dublin"', '', 'eu-west-1'],
  ['home "Head office"', 'location: "Sao Paulo"', 'sa-east-1'],
  ['home "eu-west-1"', 'location: "53.35, -6.26"', 'eu-west-1'],
  ['tokyo', '', 'ap-northeast-1'],
  ['eu_west_2', '', 'eu-west-2'],
  ['virginia "eu-north-1"', '', 'eu-north-1'],
])('the model and the export place `%s { %s }` in %s', async (head, properties, code) => {
  const text = clinic(head, properties);
  expect([(await planned(text)).regions.map((each) => each.code), await hazardsOf(text)]).toEqual([[code], []]);
  expect(await medianIn(text)).toBe(await medianIn(clinic(`home "${code}"`)));
});

test('the name of each region of AWS resolves to it, except that of a country with two', () => {
  for (const [code, title] of REGION_AREAS)
    expect(resolveAwsRegion({ name: 'home', title, location: undefined })).toMatchObject(title === 'Canada' ? { is: 'unknown' } : { code });
});

test('a recovery plan from Frankfurt to Dublin has two regions', async () => {
  const text = `${clinic('home "Frankfurt"')}  region spare "Dublin"
    disaster_recovery dr { primary: home  secondary: spare  strategy: warm_standby }`;
  expect((await planned(text)).regions.map(({ code }) => code)).toEqual(['eu-central-1', 'eu-west-1']);
});

test.each([
  ['home "eu-cental-1"', '', '`region home "eu-central-1"`'],
  ['home "eu-cental-1"', 'location: "Frankfurt"', 'no known region `eu-cental-1`'],
  ['home "eusc-de-east-1"', '', 'outside of the partition'],
  ['home "us-gov-west-1"', '', 'outside of the partition'],
  ['home "cn-north-1"', '', 'outside of the partition'],
  ['home "Munich"', '', '"Munich" does not name one region'],
  ['home "Europe"', '', '"Europe" does not name one region'],
  ['home "westeurope"', '', '"westeurope" does not name one region'],
  ['home', 'location: "Berlin"', '"Berlin" does not name one region'],
  ['home', 'location: "50.2, 8.6"', 'does not name one region'],
  ['europe', '', '"europe" does not name one region'],
  ['home "us-east-1"', 'location: "Frankfurt"', 'without `location`'],
  ['home "Dublin"', 'location: "Frankfurt"', 'which is not that region'],
  ['home', 'jurisdiction: eu', '`jurisdiction: eu` and no place'],
])('`%s { %s }` is refused', async (head, properties, step) => {
  expect(await hazardsOf(clinic(head, properties))).toEqual([expect.stringContaining(step)]);
});

test('a code that is newer than the table needs a location', async () => {
  const text = clinic('home "eu-east-1"', 'location: "52.2, 21"');
  expect([(await planned(text)).regions[0]?.code, await hazardsOf(text)]).toEqual(['eu-east-1', []]);
});

test('only a region with resources or copies is refused', async () => {
  const text = `${clinic('home "eu-west-1"')}  region far "Munich"`;
  expect(await hazardsOf(text)).toEqual([]);
  expect(await hazardsOf(`${text}  backup nightly { of: [saved]  copy_to: far }`)).toEqual([expect.stringMatching(/^far: /)]);
});

test('two regions do not share the default', async () => {
  const text = `${clinic('home "us-east-1"')}  region spare "Secondary" { object_storage files }`;
  expect(await hazardsOf(text)).toEqual([expect.stringMatching(/^spare: .* together with `home`/)]);
});

test.each(['home', 'home "Primary"'])('`%s` has the default region, and its distances as deployed', async (head) => {
  const written = await design(clinic(head));
  const built = plan(written);
  expect([built.regions[0]?.code, await hazardsOf(clinic(head))]).toEqual(['us-east-1', []]);
  const deployed = value(solveArchitecture(deployedDesign(written, built).architecture), 'flows.save.p50');
  // Frankfurt is 6,550 km from Washington: 2 ms, and 0.015 ms for each kilometre.
  expect(deployed - (await medianIn(clinic(head)))).toBeCloseTo(0.1, 2);
});

describe.each(['terraform', 'cdk'] as const)('%s', (target) => {
  const inVirginia = async (store?: string) => withoutRecords(await exportOver(null, clinic('home "us-east-1"', '', store), target));

  test('no option accepts a region without a code', async () => {
    const decisions = { acceptMissing: ['home'], acceptChange: ['home'], acceptLoss: ['home'] };
    expect(listRefusals(await exportOver(null, clinic('home "eusc-de-east-1"'), target, decisions))).toEqual(['region home']);
  });

  test('a folder in Virginia does not move to Frankfurt, and is offered its region', async () => {
    const folder = await inVirginia();
    const moved = await exportOver(folder, clinic('home', 'location: "Frankfurt"'), target);
    expect(listRefusals(moved)).toEqual(['loss saved', 'change door']);
    for (const step of [moved.losses[0]?.migration, moved.refusals[0]?.message])
      expect(step).toContain('write `"us-east-1"` as the title of its region');
    expect(listRefusals(await exportOver(folder, clinic('home "us-east-1"'), target))).toEqual([]);
  });

  test('an entry without stores moves with consent, once', async () => {
    const [folder, text] = [await inVirginia(''), clinic('home "Frankfurt"', '', '')];
    expect(listRefusals(await exportOver(folder, text, target))).toEqual(['change door']);
    const moved = await exportOver(folder, text, target, { acceptChange: ['door'] });
    expect([listRefusals(moved), listRefusals(await exportOver(moved, text, target))]).toEqual([[], []]);
  });
});
