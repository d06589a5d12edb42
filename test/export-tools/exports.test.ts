import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkTypes, inAccount, synthesise, synthesisedDesign, writeProject, type Synthesis } from './cdk/check.js';
import { cloudFormationFacts } from './cdk/facts.js';
import { designs, isApplied, toolOptions, type Design } from './designs.js';
import type { Facts } from './facts.js';
import { builtDifferences } from './terraform/built-differences.js';
import { checkFormat, checkTerraform } from './terraform/check.js';
import { terraformFacts, type Resource } from './terraform/facts.js';
import { POLICIES, policyFindings } from './terraform/policy.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM, terraformRun } from './terraform/run.js';
import { awsSchema } from './terraform/schema.js';
import { staticProblems } from './terraform/static-check.js';
import { lazy, memoiseByObject } from '../../src/base/index.js';
import { block, list } from '../../src/features/export/targets/terraform/syntax/hcl.js';
import { printFile } from '../../src/features/export/targets/terraform/syntax/print.js';
import type { Party } from '../../src/catalogue/aws-resources/plan.js';
import { HOSTILE } from '../features/export/output/hostile.js';
import { has, needs } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';

/** Texts with special characters of HCL. */
const SIGNS = fc.string({ unit: fc.constantFrom('$', '%', '{', '}', '"', '\\', '\n', 'a', '~', '#', '/', '*'), maxLength: 12 });

const ALL = await designs();
const named = (name: string): Design => ALL.find((each) => each.name === name)!;

const synthesisOf = async (design: Design): Promise<Synthesis> => (await synthesisedDesign(design)).synthesis;
const evaluated = memoiseByObject(({ terraform }: Design) => terraformResources(terraform, false));
const stateOf = async (design: Design): Promise<readonly Resource[]> =>
  TERRAFORM.isMet && isApplied(design.name) ? (await checkTerraform(design.terraform)).resources : evaluated(design);

/** The connections that the flows of a design need. */
function connectionsOf({ plan }: Design): string[] {
  const who = (party: Party, region: Design['plan']['regions'][number]): string => {
    if (party.party === 'internet' || party.party === 'cloudfront') return party.party;
    if (party.party === 'region') return plan.regions.find(({ key }) => key === party.key)!.network.cidr;
    const all = [...region.services, ...region.balancers, ...region.caches, ...region.databases, ...region.managed];
    return all.find(({ origin }) => origin.key === party.key)!.origin.component;
  };
  return plan.regions
    .flatMap((region) => region.access.map(({ from, to, port }) => `${who(from, region)} -> ${who(to, region)}:${port}`))
    .sort();
}

if (has(TERRAFORM)) {
  test.concurrent.each(ALL.filter(({ name }) => isApplied(name)))(
    'Terraform: applies $name, passes its own tests, and builds the evaluated resources',
    async (design) => {
      const { validate, plan, again, test: own, resources } = await checkTerraform(design.terraform);
      expect(validate).toMatchObject({ valid: true, diagnostics: [] });
      expect(plan).toMatchObject({ code: 0, stderr: '' });
      expect(again.code, again.stdout).toBe(0);
      expect(own).toMatchObject({ code: 0, stdout: expect.stringContaining('1 passed, 0 failed') });
      expect(builtDifferences(design.terraform, resources)).toEqual([]);
      expect(terraformFacts(await evaluated(design))).toEqual(terraformFacts(resources));
    },
  );
}

for (const design of ALL)
  describe(design.name, () => {
    const terraform = lazy(async () => terraformFacts(await stateOf(design)));
    const cdk = lazy(async () => cloudFormationFacts((await synthesisOf(design)).templates));

    test('Terraform: matches the HCL syntax and the provider schema', toolOptions(design.name), async () => {
      expect(await staticProblems(design.terraform, awsSchema())).toEqual([]);
    });

    test('Terraform: is formatted', toolOptions(design.name), async () => {
      needs(TERRAFORM);
      expect(await checkFormat(new Map([[design.name, design.terraform]]))).toMatchObject({ code: 0, stdout: '' });
    });

    test('Terraform: is encrypted, private and logged', async () => {
      const resources = await stateOf(design);
      expect(resources.length).toBeGreaterThan(50);
      // Exactly the buckets with `public_read: on` are open.
      const open = design.architecture.components
        .filter(({ properties }) => properties.public_read === true)
        .map(({ id }) => `CKV_AWS_53-56 buckets are private: module.${id}.aws_s3_bucket.this`);
      expect(policyFindings(resources)).toEqual(open);
    });

    test('Terraform: allows only the connections of the flows', async () => {
      expect((await terraform()).access).toEqual(connectionsOf(design));
    });

    test('CDK: has a reason for each accepted finding of cdk-nag', () => {
      // The shared construct passes on the ID and reason that it gets.
      const text = design.cdk
        .filter(({ path }) => path !== 'lib/constructs/managed.ts')
        .map((file) => file.text)
        .join('\n');
      const accepted = [...text.matchAll(/\bid: (['"])(?:AwsSolutions|Annotation|CloudFormation)/g)].length;
      const reasons = [...text.matchAll(/\breason: (['"])(.+)\1/g)].map(([, , reason]) => reason!);
      expect(accepted).toBeGreaterThan(0);
      expect(reasons).toHaveLength(accepted);
      expect(reasons.filter((reason) => reason.length < 20)).toEqual([]);
    });

    describe('CDK:', toolOptions(design.name), () => {
      test('is synthesised without findings of CloudFormation and cdk-nag', async () => {
        expect(await synthesisOf(design)).toMatchObject({ said: '', error: null });
      });

      if (isApplied(design.name))
        test('is synthesised without findings with all inputs of an account', async () => {
          const { project } = await synthesisedDesign(design);
          expect(await synthesise([inAccount(project, design.plan)])).toMatchObject([{ said: '', error: null }]);
        });

      test('allows only the connections of the flows', async () => {
        expect((await cdk()).access).toEqual(connectionsOf(design));
      });

      test.each([
        'networks',
        'services',
        'balancers',
        'caches',
        'databases',
        'firewalls',
        'managed',
        'alarms',
        'budgets',
        'permissions',
        'domains',
        'tags',
      ] as const)('creates the same %s as Terraform', async (what: keyof Facts) => {
        expect((await cdk())[what]).toEqual((await terraform())[what]);
      });
    });
  });

test('Terraform: each security rule applies to a resource of some design', async () => {
  const types = new Set((await Promise.all(ALL.map(stateOf))).flat().map(({ type }) => type));
  expect(POLICIES.map(({ on }) => on).filter((type) => !types.has(type))).toEqual([]);
});

describe('The CDK projects have valid types', () => {
  const typesOf = (some: readonly Design[]) => checkTypes(some.map(({ name, cdk, plan }) => writeProject(`types-${name}`, cdk, plan)));
  const chosen = ['everything', 'hostile'].map(named);

  test('with every kind, and with names that collide', async () => {
    expect(await typesOf(chosen)).toMatchObject({ code: 0, stdout: '' });
  });

  test('in all other designs', { tags: 'release' }, async () => {
    expect(await typesOf(ALL.filter((each) => !chosen.includes(each)))).toMatchObject({ code: 0, stdout: '' });
  });
});

if (has(TERRAFORM)) {
  describe('The resources of the shop', () => {
    const design = named('shop');

    test('match its databases, cache and services', async () => {
      const { databases, caches, services, budgets } = terraformFacts(await stateOf(design));
      expect(budgets).toMatchObject([{ limit: 38_000, of: ['user:Project$shop'] }]);
      expect(databases.orders).toMatchObject({
        engine: 'postgres',
        primaries: 4,
        // One of the two replicas of each shard is its standby.
        replicas: 4,
        multiAz: [true],
        storage: 1024,
        encrypted: true,
        public: false,
        port: 5432,
      });
      expect(caches.product_cache).toMatchObject({
        engine: 'valkey',
        shards: 1,
        nodes: 2,
        multiAz: true,
        atRest: true,
        inTransit: true,
        token: true,
      });
      expect(services.web).toMatchObject({
        count: 8,
        scaling: null,
        behind: ['balancer'],
        pulls: ['arn:aws:ecr:us-east-1:123456789012:repository/web'],
      });
      expect(services.api).toMatchObject({ scaling: { min: 8, max: 60, target: 60 }, behind: [], name: 'api' });
    });

    test('are equally small with both exports in a small environment', { tags: 'release' }, async () => {
      const project = writeProject('shop-small', design.cdk, design.plan);
      const files = [...design.terraform, { path: 'small.auto.tfvars', text: 'small = true\n' }];
      if (isExhaustive) expect((await checkTerraform(files)).again.code).toBe(0);
      const [small, [synthesis]] = await Promise.all([
        terraformResources(files),
        synthesise([{ ...project, context: { ...project.context, small: true } }]),
      ]);
      expect(synthesis).toMatchObject({ error: null, said: '' });
      const [facts, others] = [terraformFacts(small), cloudFormationFacts(synthesis!.templates)];
      expect(facts.databases.orders).toMatchObject({ primaries: 4, replicas: 0, multiAz: [false] });
      expect(facts.caches.product_cache).toMatchObject({ nodes: 1, multiAz: false });
      expect(facts.services).toMatchObject({ web: { count: 1 }, api: { scaling: { min: 1, max: 1 } } });
      for (const what of ['services', 'caches', 'databases', 'alarms'] as const) expect(others[what]).toEqual(facts[what]);
    });
  });
}

if (has(TERRAFORM)) {
  describe('Texts that look like code', () => {
    test('are unchanged in the resources', async () => {
      const [state, synthesis] = [await stateOf(named('hostile')), await synthesisOf(named('hostile'))];
      const described = (resources: readonly Resource[]): unknown[] =>
        resources
          .filter(({ type }) => type === 'aws_elasticache_replication_group')
          .map(({ values }) => (values as Record<string, unknown>).description);
      expect(described(state)).toContain('%{ if true }');
      const templates = synthesis.templates.flatMap(({ Resources }) => Object.values(Resources));
      expect(templates.map(({ Properties }) => Properties?.ReplicationGroupDescription as unknown)).toContain('%{ if true }');
      const paths = state
        .filter(({ type }) => type === 'aws_lb_target_group')
        .map(({ values }) => (values as Record<string, any>).health_check[0].path as string);
      expect(new Set(paths)).toEqual(new Set(['/${x}']));
    });

    test('are read back unchanged by Terraform, for five thousand texts', async () => {
      const texts = [
        ...HOSTILE,
        ...(await fc.sample(fc.string({ unit: 'binary', maxLength: 30 }), { seed: 11, numRuns: 2500 })),
        ...(await fc.sample(SIGNS, { seed: 11, numRuns: 2500 })),
      ].filter((text) => !text.includes('\0'));
      const run = await terraformRun([
        { path: 'main.tf', text: printFile([{ is: 'block', block: block('output', ['texts'], [['value', list(texts)]]) }]) },
      ]);
      try {
        await run.terraform('init', '-input=false');
        const applied = await run.terraform('apply', '-auto-approve', '-input=false', '-no-color');
        expect(applied.stderr).toBe('');
        const { texts: read } = JSON.parse((await run.terraform('output', '-json')).stdout) as { texts: { value: string[] } };
        // Terraform normalises strings to NFC.
        expect(read.value).toEqual(texts.map((text) => text.normalize('NFC')));
      } finally {
        await run.stop();
      }
    });
  });
}
