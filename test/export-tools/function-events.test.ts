// The events, the layers and the processor of functions, as Terraform and the CDK build them.
import { expect, test } from 'vitest';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { RECORD_PATHS, RECORD_TEMPLATE } from '../../src/catalogue/aws-plan/bucket-records.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import type { Loose } from './terraform/facts.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const LAYER = 'arn:aws:lambda:us-east-1:017000801446:layer:tools:7';
const IDS = Object.fromEntries(['TOPIC', 'POOL', 'CLIENT', 'NEXT'].map((name) => [name, expect.anything() as unknown]));
const KEYS = [{ wildcard: 'up/*.jpg' }, { wildcard: 'up/*.png' }];

const architecture = await design(`architecture handlers
  users people { rate: 1/s }
  region home "us-east-1" {
    api_gateway door { api_type: rest }
    object_storage media
    message_queue done { engine: sqs }
    function api { runtime: "python3.13"  handler: "app.handler"  cpu_architecture: arm64  layers: ["${LAYER}", "shared:2"] }
    identity_provider accounts
    function resize { env: { TOPIC: done.topic_arn, POOL: accounts.user_pool_id, CLIENT: accounts.client_id, NEXT: mailer.function_arn } }
    function mailer
  }
  flow upload {
    people -> door -> api -> media: write
    media ~> resize { key_prefix: "up/", key_suffix: [".jpg", ".png"] }
    resize -> accounts
    resize -> mailer
    resize ~> done ~> mailer { envelope: on }
  }`);

test('the CDK builds them, without a finding of cdk-nag', { tags: 'release' }, async () => {
  const project = writeProject('handlers', exportArchitecture(architecture, 'cdk').files, plan(architecture));
  const { error, said, templates } = (await synthesise([project]))[0]!;
  expect([error, said]).toEqual([null, '']);
  const resources = templates.flatMap(({ Resources }) => Object.values(Resources) as Loose[]);
  const all = (type: string): Loose[] => resources.filter(({ Type }) => Type === type).map(({ Properties }) => Properties as Loose);
  expect(all('AWS::ApiGatewayV2::Integration')).toMatchObject([{ PayloadFormatVersion: '1.0' }]);
  expect(all('AWS::Lambda::Function').filter(({ Layers }) => Layers)).toMatchObject([
    { Architectures: ['arm64'], Layers: [LAYER, expect.anything()] },
  ]);
  expect(all('AWS::Events::Rule')).toMatchObject([
    {
      EventPattern: { detail: { object: { key: KEYS } } },
      Targets: [{ InputTransformer: { InputPathsMap: RECORD_PATHS, InputTemplate: RECORD_TEMPLATE } }],
    },
  ]);
  expect(all('AWS::SNS::Subscription').filter(({ Protocol }) => Protocol === 'sqs')).toMatchObject([{ RawMessageDelivery: false }]);
  expect(all('AWS::Lambda::Function').filter(({ Environment }) => Environment?.Variables.TOPIC)).toMatchObject([
    { Environment: { Variables: IDS } },
  ]);
  if (isExhaustive) expect(await checkTypes([project])).toMatchObject({ code: 0 });
});

if (has(TERRAFORM))
  test('Terraform builds them', async () => {
    const resources = await terraformResources(exportArchitecture(architecture, 'terraform').files);
    const all = (wanted: string): Loose[] => resources.filter(({ type }) => type === wanted).map(({ values }) => values);
    expect(all('aws_apigatewayv2_integration')).toMatchObject([{ payload_format_version: '1.0' }]);
    expect(all('aws_lambda_function').filter(({ handler }) => handler === 'app.handler')).toMatchObject([
      { architectures: ['arm64'], layers: [LAYER, expect.stringMatching(/^arn:aws:lambda:us-east-1:\d{12}:layer:shared:2$/)] },
    ]);
    expect(all('aws_lambda_function').filter(({ environment }) => environment[0]?.variables.TOPIC)).toMatchObject([
      { environment: [{ variables: IDS }] },
    ]);
    expect(JSON.parse(String(all('aws_cloudwatch_event_rule')[0]?.event_pattern))).toMatchObject({ detail: { object: { key: KEYS } } });
    expect(all('aws_cloudwatch_event_target')).toMatchObject([
      { input_transformer: [{ input_paths: RECORD_PATHS, input_template: RECORD_TEMPLATE }] },
    ]);
    expect(all('aws_sns_topic_subscription').filter(({ protocol }) => protocol === 'sqs')).toMatchObject([{ raw_message_delivery: false }]);
  });
