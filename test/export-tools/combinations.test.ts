import { expect, test } from 'vitest';
import { exportArchitecture } from '../../src/features/export/index.js';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { design } from '../features/export/design.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import { COMBINATIONS } from './edits/design.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';

const architecture = await design(COMBINATIONS);

/** The actions of two listeners and one rule that forward requests. */
const ACTIONS = ['authenticate-cognito,forward', 'authenticate-cognito,forward', 'authenticate-oidc,forward'];
const forwarding = (actions: string[][]): string[] =>
  actions
    .filter((each) => each.includes('forward'))
    .map(String)
    .sort();

if (has(TERRAFORM)) {
  test('Terraform authenticates each route, isolates failing records, shares the Keyspaces endpoint and logs to us-east-1', async () => {
    const resources = await terraformResources(exportArchitecture(architecture, 'terraform').files);
    const all = (part: string): any[] => resources.filter(({ address }) => address.includes(part)).map(({ values }) => values);
    expect(forwarding(all('aws_lb_listener').map((each) => (each.default_action ?? each.action).map(({ type }) => type)))).toEqual(ACTIONS);
    expect(all('aws_cognito_user_pool_client.sign_in["office"]')).toMatchObject([
      { callback_urls: ['https://app.example.com/oauth2/idpresponse'] },
    ]);
    const [{ arn }] = all('aws_sqs_queue.');
    expect(all('aws_lambda_event_source_mapping')).toMatchObject(
      ['kafka://dead_letters', arn].map((destination) => ({
        bisect_batch_on_function_error: true,
        maximum_retry_attempts: 10,
        destination_config: [{ on_failure: [{ destination_arn: destination }] }],
      })),
    );
    expect(all('module.bill.aws_iam_role_policy')[0].policy).toContain(all('module.orders.aws_msk_topic.this["dead_letters"]')[0].arn);
    expect(all('module.films.aws_s3_bucket_policy')[0].policy).toContain(all('aws_cloudfront_distribution')[0].arn);
    expect(all('module.shared-in-away.aws_kms_key.data')[0].policy).toContain('cloudfront.amazonaws.com');
    expect(all('module.tally.aws_iam_role_policy')[0].policy).toContain(arn);
    expect(all('aws_vpc_endpoint').filter((each) => each.service_name.endsWith('cassandra'))).toHaveLength(1);
    expect(all('aws_vpc_security_group_ingress_rule').filter((each) => each.to_port === 9142)).toHaveLength(1);
    expect(all('module.near.aws_s3_bucket.logs')).toMatchObject([{ region: 'us-east-1' }]);
  });
}

test('the CDK authenticates each route, isolates failing records, shares the Keyspaces endpoint and logs to us-east-1', async () => {
  const project = writeProject('combinations', exportArchitecture(architecture, 'cdk').files, plan(architecture));
  if (isExhaustive) expect((await checkTypes([project])).stdout).toBe('');
  const [synthesis] = await synthesise([project]);
  expect([synthesis!.said, synthesis!.error]).toEqual(['', null]);
  const all = (type: RegExp, stack = ''): any[] =>
    synthesis!.templates
      .filter((each) => each.stack.endsWith(stack))
      .flatMap(({ Resources }) => Object.values(Resources))
      .filter(({ Type }) => type.test(Type))
      .map(({ Properties }) => Properties);
  expect(forwarding(all(/::Listener(?:Rule)?$/).map((each) => (each.DefaultActions ?? each.Actions).map(({ Type }) => Type)))).toEqual(
    ACTIONS,
  );
  expect(all(/EventSourceMapping/)).toMatchObject(
    [{}, { Destination: 'kafka://dead_letters' }].map((OnFailure) => ({
      BisectBatchOnFunctionError: true,
      MaximumRetryAttempts: 10,
      DestinationConfig: { OnFailure },
    })),
  );
  expect(all(/::Distribution$/)[0].DistributionConfig.Origins).toHaveLength(2);
  expect(new Set(all(/::BucketReader$/).map(({ Region }) => Region)).size).toBe(2);
  expect(JSON.stringify(all(/::BucketPolicy$/))).not.toContain('cloudfront.amazonaws.com');
  expect(JSON.stringify(all(/KMS::Key$/, '-away-network'))).toContain('cloudfront.amazonaws.com');
  expect(all(/VPCEndpoint/).filter((each) => each.PrivateDnsEnabled)).toHaveLength(1);
  expect(all(/S3::Bucket$/, '-edge')).toHaveLength(1);
});
