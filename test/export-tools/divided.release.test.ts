/** Applications above the limits of a CloudFormation stack are divided, without a change to their resources. */
import { beforeAll, describe, expect, test } from 'vitest';
import { checkTypes, synthesise, writeProject, type Synthesis } from './cdk/check.js';
import { cloudFormationFacts } from './cdk/facts.js';
import { CLOSED, MESSAGES, WATCHED } from './managed-designs.js';
import { isExhaustive, sampled } from '../support/sample.js';
import { estate } from '../bench/estate.mjs';
import { design, example } from '../features/export/design.js';
import { everything } from '../features/export/every.js';
import { cdkFiles } from '../../src/features/export/targets/cdk/index.js';
import { isReader } from '../../src/features/export/targets/cdk/managed.js';
import type { Division } from '../../src/features/export/targets/cdk/scope.js';
import { exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import type { Plan } from '../../src/catalogue/aws-resources/plan.js';
import type { Architecture } from '../../src/model/index.js';

const { catalogue } = await example('shop.arch');
const texts = { messages: MESSAGES, watched: WATCHED, closed: CLOSED, everything: everything(catalogue, 0) };
const designs: (readonly [string, Architecture])[] = [];
for (const [name, text] of sampled('divided designs', Object.entries(texts), 1, ([each]) => each)) designs.push([name, await design(text)]);
const SIZE = 300;
const UNDIVIDED: Division = { nested: new Set(), parts: new Map() };

/** The projects of each design: one stack and several. The large design is divided by its size. */
const projectsOf = new Map<string, { readonly planned: Plan; readonly projects: readonly (readonly ExportFile[])[] }>(
  designs.map(([name, architecture]) => {
    const planned = plan(architecture);
    const keys = planned.regions.flatMap((region) =>
      [region.balancers, region.services, region.caches, region.databases, region.managed].flatMap((each) =>
        each.filter((one) => !('is' in one && isReader(one))).map(({ origin }) => origin.key),
      ),
    );
    // Neighbouring services are in different stacks, so that each type of call crosses stacks in both directions.
    const divided: Division = { nested: new Set(keys), parts: new Map(keys.map((key, index) => [key, 1 + (index % 3)])) };
    return [name, { planned, projects: [UNDIVIDED, divided].map((division) => cdkFiles(planned, '', division, [])) }] as const;
  }),
);
if (isExhaustive) {
  const large = await design(estate(SIZE));
  projectsOf.set('estate', { planned: plan(large), projects: [exportArchitecture(large, 'cdk').files] });
}
const names = [...projectsOf.keys()];
const syntheses = new Map<string, Synthesis[]>();
let types: string;

beforeAll(async () => {
  const written = names.map((name) => {
    const { planned, projects } = projectsOf.get(name)!;
    return projects.map((files, index) => writeProject(`divided-${name}-${index}`, files, planned));
  });
  types = (await checkTypes(written.flat())).stdout;
  for (const [index, name] of names.entries()) syntheses.set(name, await synthesise(written[index]!));
});

test('has valid types', () => {
  expect(types).toBe('');
});

describe.each(names.filter((name) => name !== 'estate'))('%s', (name) => {
  const whole = (): Synthesis => syntheses.get(name)![0]!;
  const divided = (): Synthesis => syntheses.get(name)![1]!;

  test('is synthesised into nested stacks without findings', () => {
    expect(divided()).toMatchObject({ error: null, said: '' });
    expect(divided().templates.length).toBeGreaterThan(whole().templates.length + 3);
  });

  test('has no duplicate security group rules, which AWS rejects', () => {
    const rules = divided().templates.flatMap(({ Resources }) =>
      Object.values(Resources).flatMap(({ Type, Properties }) => {
        if (!/^AWS::EC2::SecurityGroup(?:In|E)gress$/.test(Type)) return [];
        const { GroupId, SourceSecurityGroupId, DestinationSecurityGroupId, FromPort } = Properties as Record<string, unknown>;
        return [JSON.stringify([Type, GroupId, SourceSecurityGroupId, DestinationSecurityGroupId, FromPort])];
      }),
    );
    expect(rules.filter((rule, at) => rules.indexOf(rule) !== at)).toEqual([]);
  });

  test('has the same resources in one stack and in several', () => {
    expect(cloudFormationFacts(divided().templates)).toEqual(cloudFormationFacts(whole().templates));
  });
});

if (names.includes('estate')) {
  test(`a design with ${SIZE} components has no template with more than 500 resources or 200 outputs`, () => {
    const estates = syntheses.get('estate')![0]!;
    expect(estates).toMatchObject({ error: null, said: '' });
    const sizes = estates.templates.map(({ Resources }) => Object.keys(Resources).length);
    expect(sizes.reduce((sum, size) => sum + size)).toBeGreaterThan(2500);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(500);
    expect(Math.max(...estates.templates.map(({ Outputs = {} }) => Object.keys(Outputs).length))).toBeLessThanOrEqual(200);
    expect(Object.keys(cloudFormationFacts(estates.templates).services)).toHaveLength(135);
  });
}
