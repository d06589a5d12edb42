// A bucket with public objects, as Terraform and the CDK build it.
import { expect, test } from 'vitest';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import type { Loose } from './terraform/facts.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const architecture = await design(`architecture objects
  region home "us-east-1" {
    object_storage media { public_read: on }
    object_storage drafts { public: on }
    cache redis
    worker jobs { env: { CELERY_BROKER_URL: redis.url + "/0" } }
  }
  jobs -> media: write
  jobs -> redis`);

test('the CDK opens one bucket, without a finding of cdk-nag', async () => {
  const project = writeProject('objects', exportArchitecture(architecture, 'cdk').files, plan(architecture));
  const { error, said, templates } = (await synthesise([project]))[0]!;
  expect([error, said]).toEqual([null, '']);
  const resources = templates.flatMap(({ Resources }) => Object.values(Resources) as Loose[]);
  const all = (type: string): Loose[] => resources.filter(({ Type }) => Type === type).map(({ Properties }) => Properties as Loose);
  expect(all('AWS::S3::Bucket').filter((each) => !each.PublicAccessBlockConfiguration.BlockPublicPolicy)).toMatchObject([
    {
      PublicAccessBlockConfiguration: { BlockPublicAcls: false, IgnorePublicAcls: true, RestrictPublicBuckets: false },
      OwnershipControls: { Rules: [{ ObjectOwnership: 'BucketOwnerPreferred' }] },
      BucketEncryption: { ServerSideEncryptionConfiguration: [{ ServerSideEncryptionByDefault: { SSEAlgorithm: 'AES256' } }] },
    },
  ]);
  const statements = all('AWS::S3::BucketPolicy').flatMap(({ PolicyDocument }) => PolicyDocument.Statement as Loose[]);
  expect(statements.filter(({ Effect, Principal }) => Effect === 'Allow' && !Principal.Service)).toMatchObject([
    { Principal: '*', Action: 's3:GetObject' },
  ]);
  if (isExhaustive) expect(await checkTypes([project])).toMatchObject({ code: 0 });
});

if (has(TERRAFORM))
  test('Terraform opens one bucket', async () => {
    const resources = await terraformResources(exportArchitecture(architecture, 'terraform').files);
    const policies = resources.filter(({ type }) => type === 'aws_s3_bucket_policy').map(({ values }) => String(values.policy));
    expect(policies.filter((each) => each.includes('PublicRead'))).toHaveLength(1);
  });
