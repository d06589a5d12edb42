import { readFileSync } from 'node:fs';
import path from 'node:path';
import { memoiseByObject } from '../../../src/base/index.js';
import { design } from '../../features/export/design.js';
import { synthesisedDesign } from '../cdk/check.js';
import { designs, Exports, type Design } from '../designs.js';
import { terraformResources } from '../terraform/resources.js';
import type { Resource } from '../terraform/facts.js';
import type { Stack } from './intrinsics.js';

/** The ways to sign in, which the other designs lack, and the resources that the mutations change. */
const SIGN_IN = `
  architecture sign_in
  region home "eu-west-1" { zones: 2 owner: "platform" }
  users people { rate: 5/s }
  dns names "staff.example"
  identity_provider staff { in: home }
  identity_provider customers { in: home sign_up: open sender: "hello@shop.example" }
  load_balancer entry { in: home tls: terminate authentication: oidc }
  app_server api { in: home }
  message_queue jobs { in: home engine: sqs }
  sql_database salaries { in: home logins: own }
  search_engine find { in: home engine: opensearch nodes: 1 instance: "t3.small.search" }
  object_storage slips { in: home }
  entry -> staff
  flow slip { share: 10%  people -> slips: read { signed_by: api } }
  flow pay { people -> names -> entry -> api -> salaries: write  api ~> jobs }`;

/** Together with the first design, they have every type of resource of the modules. */
const OTHERS = ['shop', 'two_regions', 'layer_four', 'traffic', 'stores', 'messages', 'programs', 'events', 'watched', 'standby', 'aurora'];

/** The proof of the exports has the other designs too, and its results are reused. */
export async function comparedDesigns(): Promise<[Design, ...Design[]]> {
  const others = (await designs()).filter(({ name }) => OTHERS.includes(name));
  return [new Exports('sign_in', await design(SIGN_IN, 'sign_in.arch')), ...others];
}

export const stateOf = memoiseByObject(({ terraform }: Design): Promise<readonly Resource[]> => terraformResources(terraform));

export async function stacksOf(compared: Design): Promise<Stack[]> {
  const { project, synthesis } = await synthesisedDesign(compared);
  const { error, templates } = synthesis;
  if (error !== null) throw new Error(error);
  const manifest = readFileSync(path.join(project.folder, 'cdk.out/manifest.json'), 'utf8');
  const { artifacts } = JSON.parse(manifest) as { artifacts: Record<string, { environment: string }> };
  return templates.map((template) => ({ ...template, region: path.posix.basename(artifacts[template.stack]!.environment) }));
}
