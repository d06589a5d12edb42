import { describe, expect, test } from 'vitest';
import { imported, importFiles } from './imported.js';

describe('Serverless Framework', () => {
  test('functions get their events, variables and the resources of included files', async () => {
    const { text, calls, kinds, notes } = await imported({
      'serverless.yml': `service: shop
params:
  default: { memory: 256 }
  prod: { memory: 2048 }
custom:
  table: \${self:service}-\${sls:stage}-orders
  queue: \${file(settings.yml):\${opt:stage, 'dev'}.queue}
provider:
  name: aws
  region: \${opt:region, 'eu-west-1'}
  environment: { TOKEN: "\${env:TOKEN, 'hunter2'}" }
functions:
  place-order:
    memorySize: \${param:memory}
    environment:
      ORDERS_TABLE: \${self:custom.table}
      QUEUE_URL: https://sqs.\${aws:region}.amazonaws.com/\${aws:accountId}/\${self:custom.queue}
    iamRoleStatements: [{ Action: sqs:SendMessage, Resource: !GetAtt Jobs.Arn }]
    events: [{ http: POST orders }]
  ship: { timeout: 20, events: [{ sqs: { arn: !GetAtt Jobs.Arn } }, { iot: {} }] }
  audit: { events: [{ stream: { type: dynamodb, arn: !GetAtt Orders.StreamArn } }, { schedule: rate(2 hours) }] }
  thumbs: { events: [{ s3: photos }, { sqs: "arn:aws:sqs:eu-west-1:1:uploads" }, { schedule: { rate: rate(1 day), enabled: false } }] }
resources:
  - \${file(resources/data.yml)}`,
      'settings.yml': 'prod: { queue: "jobs-${sls:stage}" }',
      'resources/data.yml': `Resources:
  Orders: { Type: AWS::DynamoDB::Table, Properties: { TableName: "\${self:custom.table}" } }
  Jobs: { Type: AWS::SQS::Queue, Properties: { QueueName: jobs-prod } }`,
    });
    expect(calls).toEqual([
      'api -> place_order',
      'audit_timer -> audit',
      'jobs -> ship',
      'orders -> audit',
      'photos -> thumbs',
      'place_order -> jobs',
      'place_order -> orders',
      'uploads -> thumbs',
    ]);
    expect(Object.values(kinds).filter((kind) => kind === 'message_queue')).toHaveLength(2);
    expect(text).toContain('"eu-west-1"');
    expect(text).toMatch(/function place_order \{[^}]*memory: 2GiB\s+timeout: 6s/);
    expect(text).toMatch(/function ship \{[^}]*memory: 1GiB\s+timeout: 20s/);
    expect(notes).toContain('the event iot');
  });

  test('a variable of all functions and a shared role give assumed calls', async () => {
    const { text, calls } = await imported({
      'serverless.yml': `service: s
provider:
  name: aws
  environment: { TABLE: !Ref Notes }
  iamRoleStatements: [{ Action: s3:GetObject, Resource: '*' }]
functions: { a: { url: true }, b: { url: true, handler: file.get } }
resources: { Resources: { Notes: { Type: AWS::DynamoDB::Table }, Files: { Type: AWS::S3::Bucket }, Old: { Type: AWS::S3::Bucket } } }`,
    });
    expect(calls).toEqual(['a -> notes', 'b -> files', 'b -> notes']);
    expect(text).toContain('assumed a -> notes');
    expect(text).toContain('assumed b -> files');
  });

  test('variables that refer to themselves or multiply end quickly', () => {
    const service = (custom: string) => ({
      'serverless.yml': `service: s\nprovider: aws\nfunctions: { f: { memorySize: "\${self:custom.a0}" } }\ncustom:\n${custom}`,
    });
    expect(importFiles(service('  a0: ${self:custom.a0}')).questions.join()).toContain('self:custom.a0 has no value');
    const doubling = Array.from({ length: 40 }, (_, n) => `  a${n}: ${`\${self:custom.a${n + 1}}`.repeat(2)}`).join('\n');
    expect(() => importFiles(service(doubling))).toThrow(/^serverless.yml: the import exceeds the limit/);
  });

  test('another provider is named', () => {
    expect(() => importFiles({ 'serverless.yml': 'service: s\nprovider: { name: azure }' })).toThrow('read only for AWS');
  });
});
