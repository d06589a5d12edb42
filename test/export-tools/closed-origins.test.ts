/** A CDN before a bucket and a load balancer, both with a standby. The secret, the bucket policies and the DNS records then span two regions. */
import { describe, expect, test } from 'vitest';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { checkTypes, synthesise, synthesisedDesign } from './cdk/check.js';
import { Exports } from './designs.js';
import { differencesBetween } from './parity/compare.js';
import { stacksOf } from './parity/deployments.js';
import { resourcesOfState } from './parity/from-state.js';
import { resourcesOfStacks } from './parity/from-templates.js';
import { unexplained } from './parity/reasons.js';
import { checkFormat } from './terraform/check.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const SHOP = `
  architecture closed_origins
  region east "eu-west-1" {
    zones: 2
    load_balancer entry { rate_limit: 50/s per client }
    app_server web
    object_storage files
    cache sessions
  }
  region west "eu-central-1" { zones: 2 }
  users visitors { rate: 20/s }
  cdn edge
  dns backend "backend.example" { targets: [entry] }
  disaster_recovery plan { primary: east  secondary: west  strategy: warm_standby }
  flow browse { visitors -> edge -> entry -> web -> sessions: read }
  flow look { route: "GET /images/*"  visitors -> edge -> files: read }`;

const shop = new Exports('closed_origins', await design(SHOP, 'closed.arch'));

describe('The CDK', () => {
  test('synthesises without findings', async () => {
    expect((await synthesisedDesign(shop)).synthesis).toMatchObject({ error: null, said: '' });
  });

  test('has valid types', { tags: 'release' }, async () => {
    expect((await checkTypes([(await synthesisedDesign(shop)).project])).stdout).toBe('');
  });

  test('leaves out the record of the failed region after a takeover', async () => {
    const { project } = await synthesisedDesign(shop);
    const [after] = await synthesise([{ ...project, context: { ...project.context, takesOver: { west: true } }, out: 'after.out' }]);
    const resources = after!.templates.flatMap(({ Resources }) => Object.values(Resources));
    expect(resources.filter(({ Type }) => Type === 'AWS::Route53::RecordSet')).toMatchObject([{ Properties: { Failover: 'SECONDARY' } }]);
  });
});

if (has(TERRAFORM))
  test('Terraform builds the same system', async () => {
    const [resources, stacks] = await Promise.all([terraformResources(shop.terraform), stacksOf(shop)]);
    expect((await checkFormat(new Map([[shop.name, shop.terraform]]))).stdout).toBe('');
    expect(unexplained(differencesBetween(resourcesOfState(resources), resourcesOfStacks(stacks)))).toEqual([]);
  });
