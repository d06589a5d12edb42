import { describe, expect, test } from 'vitest';
import { imported } from './imported.js';

describe('Terraform', () => {
  test('addresses pass through modules, templates and secrets', async () => {
    const { calls, text, notes } = await imported({
      'terraform.tfvars': 'region = "eu-west-1"',
      'main.tf': `variable "region" {}
variable "tasks" {}
provider "aws" { region = var.region }
resource "aws_db_instance" "orders" {
  engine   = "mysql"
  multi_az = true
  password = "hunter2"
}
resource "aws_sqs_queue" "unused" { count = 0 }
resource "aws_ssm_parameter" "url" { value = "mysql://app:hunter2@\${aws_db_instance.orders.endpoint}" }
module "service" {
  source   = "./service"
  for_each = { api = 3, admin = var.tasks }
  tasks    = each.value
  secret   = each.key == "api" ? aws_ssm_parameter.url.arn : ""
}`,
      'service/task.tpl': '[{ "secrets": [{ "name": "DB", "valueFrom": "${secret}" }] }]',
      'service/main.tf': `variable "tasks" {}
variable "secret" {}
resource "aws_ecs_task_definition" "this" { container_definitions = templatefile("\${path.module}/task.tpl", { secret = var.secret }) }
resource "aws_ecs_service" "this" {
  task_definition = aws_ecs_task_definition.this.arn
  desired_count   = var.tasks
}`,
    });
    expect(calls).toEqual(['api -> orders']);
    expect(text).toContain('api { in: eu_west_1  replicas: 3 }');
    expect(text).toContain('acks: all');
    expect(text).not.toContain('unused');
    expect(notes).toContain('main.tf:2: the variable tasks has no value');
  });

  test.each(['instance_class', 'multi_az', 'storage_encrypted'])('a variable without a value is named when %s needs it', async (key) => {
    const { notes } = await imported({ 'main.tf': `variable "v" {}\nresource "aws_db_instance" "orders" { ${key} = var.v }` });
    expect(notes).toContain('main.tf:1: the variable v has no value');
  });

  test('a managed database and its local container are one component', async () => {
    const { calls, notes } = await imported(
      {
        'main.tf':
          'resource "aws_db_instance" "orders" { engine = "mysql" }\nresource "aws_instance" "api" { user_data = aws_db_instance.orders.address }',
        'compose.yaml':
          'services:\n  api: { image: api, environment: [A_HOST=db, B_HOST=other] }\n  db: { image: mysql }\n  other: { image: postgres }',
      },
      ['main.tf', 'compose.yaml'],
    );
    expect(calls).toEqual(['api -> orders', 'api -> other']);
    expect(notes).toContain('Is db the same as orders?');
  });

  test('a database of another deployment is known by its address', async () => {
    const { calls } = await imported({
      'main.tf': `resource "aws_lambda_function" "api" {
  environment { variables = { DB = "postgres://app:hunter2@orders.example.com/shop", PAY_URL = "https://pay.example.com" } }
}`,
    });
    expect(calls).toEqual(['api -> example', 'api -> orders']);
  });

  test('the backend of Terraform is no component', async () => {
    const { kinds } = await imported({
      'main.tf': `resource "aws_s3_bucket" "tfstate" {}
resource "aws_s3_bucket" "media" {}
resource "aws_dynamodb_table" "locks" { hash_key = "LockID" }`,
    });
    expect(Object.keys(kinds)).toEqual(['media']);
  });

  test('a plan has its references in the configuration', async () => {
    const planned = (address: string) => ({ address, type: address.split('.').at(-2), values: {} });
    const configuration = {
      resources: [{ address: 'aws_elb.door', expressions: { instances: { references: ['module.app.ids', 'module.app'] } } }],
      module_calls: { app: { module: { outputs: { ids: { expression: { references: ['aws_instance.this'] } } } } } },
    };
    const resources = ['aws_elb.door', 'module.app.aws_instance.this[0]', 'module.app.aws_instance.this[1]'].map(planned);
    const { calls, text } = await imported({
      'plan.json': { format_version: '1.2', planned_values: { root_module: { resources } }, configuration: { root_module: configuration } },
    });
    expect(calls).toEqual(['door -> app']);
    expect(text).toContain('app { replicas: 2 }');
  });

  test('a state has addresses and security groups; a shared group shows no call', async () => {
    const resource = (type: string, name: string, attributes: object) => ({ type: `aws_${type}`, name, instances: [{ attributes }] });
    const variables = {
      URL: 'postgres://a:hunter2@one.rds.example:5432/x',
      NAME: 'two',
      HOOK: 'https://a:hunter2@pay.example.com/hunter2?key=hunter2',
    };
    const resources = [
      resource('db_instance', 'one', { endpoint: 'one.rds.example:5432', password: 'hunter2' }),
      resource('db_instance', 'two', { id: 'two', vpc_security_group_ids: ['sg-db'] }),
      resource('lambda_function', 'bill', { environment: [{ variables }] }),
      ...Object.entries({ a: 'sg-own', b: 'sg-shared', c: 'sg-shared' }).map(([name, group]) =>
        resource('instance', name, { vpc_security_group_ids: [group] }),
      ),
      ...['own', 'shared'].map((name) => resource('security_group', name, { id: `sg-${name}` })),
      resource('security_group', 'db', { id: 'sg-db', ingress: [{ security_groups: ['sg-own', 'sg-shared'] }] }),
    ];
    const { calls, notes } = await imported({ 'terraform.tfstate': { terraform_version: '1.9.0', resources } });
    expect(calls).toEqual(['a -> two', 'bill -> one']);
    expect(notes).toContain('only permit them: b -> two, c -> two');
    expect(notes).toContain('HOOK names pay.example.com');
  });
});

test('a parameter without a default selects one of two alternatives, and a topic makes only its own calls asynchronous', async () => {
  const { kinds, text } = await imported({
    'stack.yaml': `Parameters: { Key: { Type: String } }
Conditions: { Plain: !Equals ['', !Ref Key], Sealed: !Not [!Condition Plain] }
Resources:
  PlainFiles: { Type: AWS::EFS::FileSystem, Condition: Plain }
  Files: { Type: AWS::EFS::FileSystem, Condition: Sealed }
  Alerts: { Type: AWS::SNS::Topic }
  Db: { Type: AWS::RDS::DBCluster, Properties: { Engine: aurora } }
  App: { Type: AWS::EC2::Instance, Properties: { UserData: !Sub 'mount \${Files}; notify \${Alerts}' } }`,
  });
  expect(Object.keys(kinds).sort()).toEqual(['app', 'clients', 'db', 'files']);
  for (const part of ['app -> files', 'engine: aurora_mysql']) expect(text).toContain(part);
});

test('CloudFormation stacks with exports, conditions, a topic and SAM events', async () => {
  const { calls, kinds } = await imported({
    'data.yaml': `Parameters: { Stage: { Default: dev } }
Conditions: { Live: !Equals [!Ref Stage, live] }
Resources:
  Orders1A2B3C4D: { Type: 'AWS::DynamoDB::Table' }
  Archive: { Type: 'AWS::S3::Bucket', Condition: Live }
Outputs:
  Table: { Value: !Ref Orders1A2B3C4D, Export: { Name: !Sub '\${AWS::StackName}-table' } }`,
    'app.yaml': `Resources:
  Jobs: { Type: 'AWS::SQS::Queue' }
  News: { Type: 'AWS::SNS::Topic', Properties: { Subscription: [{ Endpoint: !GetAtt Jobs.Arn }] } }
  Accept:
    Type: AWS::Serverless::Function
    DependsOn: Ship
    Properties: { Environment: { Variables: { TOPIC: !Ref News } }, Events: { Get: { Type: Api }, Put: { Type: Api } } }
  Ship:
    Type: AWS::Serverless::Function
    Properties:
      Policies: [DynamoDBCrudPolicy: { TableName: !ImportValue data-table }]
      Events: { Job: { Type: SQS, Properties: { Queue: !GetAtt [Jobs, Arn] } } }`,
  });
  expect(calls).toEqual(['accept -> jobs', 'api -> accept', 'jobs -> ship', 'ship -> orders']);
  expect(Object.keys(kinds).sort()).toEqual(['accept', 'api', 'clients', 'jobs', 'orders', 'ship']);
});

test('the limits of SQS and the retention of Kinesis', async () => {
  const { text } = await imported({
    'main.tf': `resource "aws_sqs_queue" "jobs" {
  fifo_queue            = true
  fifo_throughput_limit = "perMessageGroupId"
  max_message_size      = 262144
}
resource "aws_kinesis_stream" "clicks" { retention_period = 48 }`,
  });
  for (const setting of ['high_throughput: on', 'key: assumed hash', 'max_message_size: 256KiB', 'retention: 2d'])
    expect(text).toContain(setting);
});

test.each<Record<string, string>>([
  {
    'main.tf': `resource "aws_sqs_queue" "dead" {}
resource "aws_sqs_queue" "jobs" {
  visibility_timeout_seconds = 90
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn, maxReceiveCount = 4 })
}`,
  },
  {
    'main.tf': `resource "aws_sqs_queue" "dead" {}
resource "aws_sqs_queue" "jobs" { visibility_timeout_seconds = 90 }
resource "aws_sqs_queue_redrive_policy" "jobs" {
  queue_url      = aws_sqs_queue.jobs.id
  redrive_policy = "{\\"deadLetterTargetArn\\":\\"\${aws_sqs_queue.dead.arn}\\",\\"maxReceiveCount\\":4}"
}`,
  },
  {
    'app.yaml': `Resources:
  Dead: { Type: 'AWS::SQS::Queue' }
  Jobs:
    Type: AWS::SQS::Queue
    Properties: { VisibilityTimeout: 90, RedrivePolicy: { deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 4 } }`,
  },
])('the visibility timeout and the redrive policy of SQS: %#', async (files) => {
  const { text } = await imported(files);
  for (const setting of [/visibility_timeout: (?:90s|1\.5m)/, /max_receives: 4/, /dead_letter: dead/]) expect(text).toMatch(setting);
});

test.each([
  ['aws_sqs_queue', '', /visibility_timeout: 30s[\s\S]*max_receives: 1000/],
  ['aws_kinesis_stream', '', /max_receives: (?:assumed )?1000/],
  ['aws_kinesis_stream', 'maximum_retry_attempts = 2', /max_receives: 3\b/],
])('%s has the deliveries of AWS, not those of the model: %s', async (type, retries, settings) => {
  const { text } = await imported({
    'main.tf': `resource "${type}" "jobs" {}
resource "aws_lambda_function" "work" {}
resource "aws_lambda_event_source_mapping" "work" {
  event_source_arn = ${type}.jobs.arn
  function_name    = aws_lambda_function.work.arn
  ${retries}
}`,
  });
  expect(text).toMatch(settings);
});

test.each([
  [
    'main.tf',
    `resource "aws_rds_cluster" "db" { engine = "aurora-postgresql" }
resource "aws_rds_cluster_instance" "db" {
  count = 2
  cluster_identifier = aws_rds_cluster.db.id
  instance_class = "db.r6g.xlarge"
}`,
  ],
  [
    'main.tf',
    `module "db" {
  source = "terraform-aws-modules/rds-aurora/aws"
  engine = "aurora-postgresql"
  instance_class = "db.r6g.xlarge"
  instances = { one = {}, two = {} }
}`,
  ],
  [
    'template.yaml',
    `Resources:
  Db: { Type: AWS::RDS::DBCluster, Properties: { Engine: aurora-postgresql } }
  One: { Type: AWS::RDS::DBInstance, Properties: { DBClusterIdentifier: !Ref Db, DBInstanceClass: db.r6g.xlarge } }
  Two: { Type: AWS::RDS::DBInstance, Properties: { DBClusterIdentifier: !Ref Db, DBInstanceClass: db.r6g.xlarge } }`,
  ],
])('an Aurora cluster in %s has its engine, its readers and their class (%#)', async (file, source) => {
  const { text } = await imported({ [file]: source });
  for (const part of ['engine: aurora_postgres', 'replication_factor: 2', 'instance: "r6g.xlarge"']) expect(text).toContain(part);
});

test.each<Record<string, string>>([
  {
    'main.tf': `resource "aws_dynamodb_table" "orders" {
  hash_key  = "customerId"
  range_key = "placed"
  attribute {
    name = "placed"
    type = "N"
  }
}`,
  },
  {
    'app.yaml': `Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      KeySchema: [{ AttributeName: customerId, KeyType: HASH }, { AttributeName: placed, KeyType: RANGE }]
      AttributeDefinitions: [{ AttributeName: placed, AttributeType: N }]`,
  },
])('the keys of a DynamoDB table: %#', async (files) => {
  const { text } = await imported(files);
  for (const setting of ['partition_key: "customerId"', 'sort_key: "placed"', 'sort_key_type: numeric']) expect(text).toContain(setting);
});
