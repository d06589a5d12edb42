// Functions from zip archives beside one from an image, and permissions on an API of AWS, as Terraform and the CDK build them.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import { checkFormat } from './terraform/check.js';
import type { Loose } from './terraform/facts.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const MODELS = 'arn:aws:bedrock:us-east-1::foundation-model/*';
const architecture = await design(`architecture archives
  region home "us-east-1" {
    function stored { runtime: "nodejs22.x"  handler: "index.handler" }
    function local { runtime: "python3.13"  handler: "app.main" }
    function packed { command: ["mail.handler"] }
    app_server large { cores: 24  writable: ["/var/run"] }
    app_server open { writable: ["/"] }
  }
  external_service ses { iam_actions: ["ses:Send*"] }
  external_service model { iam_actions: ["bedrock:InvokeModel"]  iam_resources: ["${MODELS}"] }
  stored -> ses
  large -> model`);

const BUCKET = 'example-releases';
const KEY = 'stored-1.0.0.zip';

test('the CDK', async () => {
  const project = writeProject('archives', exportArchitecture(architecture, 'cdk').files, plan(architecture));
  const local = path.join(project.folder, 'code');
  mkdirSync(local);
  writeFileSync(path.join(local, 'app.py'), '');
  const archives = { ...(project.context.archives as object), local };
  const { error, said, templates } = (await synthesise([{ ...project, context: { ...project.context, archives } }]))[0]!;
  expect([error, said]).toEqual([null, '']);
  const resources = templates.flatMap(({ Resources }) => Object.values(Resources) as Loose[]);
  const all = (type: string): Loose[] => resources.filter(({ Type }) => Type === type).map(({ Properties }) => Properties as Loose);
  expect(all('AWS::Lambda::Function').filter(({ TracingConfig }) => TracingConfig)).toMatchObject([
    { Runtime: 'nodejs22.x', Handler: 'index.handler', Code: { S3Bucket: BUCKET, S3Key: KEY } },
    { Runtime: 'python3.13', Handler: 'app.main', Code: { S3Key: expect.stringMatching(/^[\da-f]{64}\.zip$/) } },
    { PackageType: 'Image', ImageConfig: { Command: ['mail.handler'] } },
  ]);
  const statements = all('AWS::IAM::Policy').flatMap(({ PolicyDocument }) => PolicyDocument.Statement as object[]);
  expect(statements).toContainEqual({ Effect: 'Allow', Action: expect.arrayContaining(['ses:Send*']), Resource: '*' });
  expect(statements).toContainEqual({ Effect: 'Allow', Action: 'bedrock:InvokeModel', Resource: MODELS });
  expect(all('AWS::ECS::TaskDefinition')[0]).toMatchObject({ Cpu: '32768', Memory: '61440' });
  if (isExhaustive) expect(await checkTypes([project])).toMatchObject({ code: 0 });
});

if (has(TERRAFORM))
  test('Terraform', async () => {
    const { files } = exportArchitecture(architecture, 'terraform');
    const own = [
      { path: 'local.zip', text: 'code' },
      { path: 'local.auto.tfvars', text: 'local_archive = "local.zip"\n' },
    ];
    const resources = await terraformResources([...files, ...own]);
    const all = (type: string): Loose[] => resources.filter((each) => each.type === type).map(({ values }) => values);
    const named = (end: string): Loose | undefined => all('aws_lambda_function').find((each) => String(each.function_name).endsWith(end));
    expect(['stored', 'local', 'packed'].map(named)).toMatchObject([
      {
        package_type: 'Zip',
        runtime: 'nodejs22.x',
        handler: 'index.handler',
        s3_bucket: BUCKET,
        s3_key: KEY,
        filename: null,
        image_uri: null,
      },
      { package_type: 'Zip', filename: 'local.zip', source_code_hash: expect.stringMatching(/^.{43}=$/), s3_bucket: null, s3_key: null },
      { package_type: 'Image', runtime: null, s3_bucket: null, filename: null, image_config: [{ command: ['mail.handler'] }] },
    ]);
    const statements = all('aws_iam_role_policy').flatMap(({ policy }) => (JSON.parse(policy as string) as Loose).Statement as object[]);
    expect(statements).toContainEqual({ Effect: 'Allow', Action: ['ses:Send*'], Resource: ['*'] });
    expect(statements).toContainEqual({ Effect: 'Allow', Action: ['bedrock:InvokeModel'], Resource: [MODELS] });
    const containers = all('aws_ecs_task_definition').flatMap((each) => JSON.parse(each.container_definitions as string) as Loose[]);
    expect(containers.map(({ linuxParameters }) => linuxParameters?.tmpfs.length ?? 0)).toEqual([2, 0]);
    expect(await checkFormat(new Map([['archives', files]]))).toMatchObject({ code: 0 });
  });
