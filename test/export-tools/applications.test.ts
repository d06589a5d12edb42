/** Unchanged applications of Debian run under the definitions that Terraform applies and the CDK synthesises. */
import { describe, expect, test } from 'vitest';
import { memoiseByObject } from '../../src/base/index.js';
import { hostIdOf, withCalls, type Architecture, type Flow } from '../../src/model/index.js';
import { design } from '../features/export/design.js';
import { has, needs } from '../support/platform.js';
import { applicationText, type Application } from './applications/application.js';
import type { Definition } from './applications/definition.js';
import { faultsOf } from './applications/deploy.js';
import { definitionOfStacks } from './applications/from-cloudformation.js';
import { definitionOfState } from './applications/from-terraform.js';
import { mailman } from './applications/mailman/index.js';
import { mediawiki } from './applications/mediawiki/index.js';
import { MUTATIONS } from './applications/mutations.js';
import { redmine } from './applications/redmine/index.js';
import { SANDBOX } from './applications/sandbox.js';
import { Exports } from './designs.js';
import { stacksOf } from './parity/deployments.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const APPLICATIONS = [mailman, redmine, mediawiki];
const STORE_KINDS = new Set(['sql_database', 'cache', 'message_queue']);

const named = (applications: readonly Application[]) => applications.map((each) => [each.image.name, each] as const);

const exportsOf = memoiseByObject(
  async ({ image: { name } }: Application) => new Exports(name, await design(applicationText(name, 'design.arch'), `${name}.arch`)),
);

const synthesised = memoiseByObject(async (application: Application): Promise<Definition> =>
  definitionOfStacks(await stacksOf(await exportsOf(application))),
);

/** A queue counts as the cache that it runs in. */
function storesOf(flow: Flow, architecture: Architecture): string[] {
  const callees = new Set<string>();
  withCalls({ ...architecture, flows: [flow] }, (call) => {
    callees.add(call.to);
    return call;
  });
  const stores = architecture.components.filter(({ id, kind }) => callees.has(id) && STORE_KINDS.has(kind));
  return stores.map((store) => hostIdOf(store) ?? store.id).sort();
}

test.each(named(APPLICATIONS))('%s has a check for each flow, and for each store of the flow', async (_, application) => {
  const { architecture } = await exportsOf(application);
  const checked = Object.entries(application.flows).map(([name, { stores }]) => [name, Object.keys(stores).sort()]);
  expect(checked).toEqual(architecture.flows.map((flow) => [flow.name, storesOf(flow, architecture)]));
});

if (has(SANDBOX)) {
  for (const [name, application] of named(APPLICATIONS))
    describe(`Each flow of ${name} answers`, () => {
      test('with Terraform', { tags: 'release' }, async () => {
        needs(TERRAFORM);
        const state = await terraformResources((await exportsOf(application)).terraform, true);
        expect(await faultsOf(application, definitionOfState(state))).toEqual([]);
      });

      test('with the CDK', { tags: application === mailman ? [] : ['release'] }, async () => {
        expect(await faultsOf(application, await synthesised(application))).toEqual([]);
      });
    });

  test.each(MUTATIONS)('A run fails $name', { tags: 'release' }, async ({ application, mutate, fault }) => {
    const faults = await faultsOf(application, mutate(await synthesised(application)));
    expect(faults).toContainEqual({ ...fault, detail: expect.stringMatching(fault.detail) });
  });
}
