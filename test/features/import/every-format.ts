// A small system in each format, with the fields that the import reads. Each text in double quotes and each number is a field.
import { flux, otherClouds, serverless, terragrunt } from './translated-formats.js';

const json = (value: unknown): string => JSON.stringify(value, null, 1);

const compose = {
  'compose.yaml': json({
    include: [{ path: 'more.yaml', env_file: 'app.env' }],
    services: {
      proxy: { image: 'nginx', ports: ['80:80'], volumes: ['./nginx.conf:/etc/nginx.conf'], configs: ['site'] },
      api: {
        extends: { file: 'base.yaml', service: 'base' },
        image: 'registry.example.com/acme/api:1',
        hostname: 'shop',
        command: ['serve', '--cache', 'redis://pages:6379'],
        env_file: ['app.env', 'missing.env'],
        environment: { DB_URL: '${DB}', PAY_URL: 'https://pay.example.com', OLD_HOST: 'old.example.com:3306', OTEL_SERVICE_NAME: 'shop' },
        depends_on: ['mailer'],
        links: ['bus'],
        deploy: { replicas: 2, resources: { limits: { cpus: 2, memory: 536870912 } } },
      },
      mailer: { build: './mailer', labels: { team: 'mail' } },
      debug: { image: 'debug', profiles: ['debug'] },
      pages: { image: 'memcached', scale: 2 },
      index: { image: 'solr', scale: 2 },
    },
    configs: { site: { file: './nginx.conf' } },
  }),
  'more.yaml': json({ services: { db: { image: 'postgres' }, bus: { image: 'kafka' } } }),
  'base.yaml': json({ services: { base: { restart: 'always' } } }),
  '.env': 'DB="postgres://db/shop"\nCOMPOSE_PROFILES="web"\n',
  'app.env': 'SEARCH_URL="http://index"\nLOG_URL="amqp://log.example.com"\n',
  'nginx.conf': 'proxy_pass "http://api";\nlimit_req_zone all rate=5r/s;\nlimit_req zone;\nserver api:80 check inter 3s fall 2\n',
};

const object = (kind: string, name: string, rest: object, apiVersion = 'v1'): object => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'shop' },
  ...rest,
});
const pod = (image: string, rest: object = {}): object => ({ spec: { containers: [{ image, ...rest }] } });
const kubernetes = {
  'cluster.json': json({
    apiVersion: 'v1',
    kind: 'List',
    items: [
      object('Deployment', 'api', {
        spec: {
          replicas: 2,
          template: {
            metadata: { labels: { app: 'api' } },
            spec: {
              nodeSelector: { 'topology.kubernetes.io/region': 'eu-west-1' },
              volumes: [{ name: 'files', configMap: { name: 'settings' } }],
              containers: [
                {
                  image: 'acme/api',
                  args: ['--bus=bus-kafka-bootstrap:9092'],
                  envFrom: [{ configMapRef: { name: 'settings' }, prefix: 'APP_' }, { secretRef: { name: 'missing' } }],
                  env: [
                    { name: 'DB_URL', valueFrom: { secretKeyRef: { name: 'login', key: 'url' } } },
                    { name: 'CACHE_URL', value: 'redis://outside' },
                  ],
                  volumeMounts: [{ name: 'files' }],
                  resources: { limits: { cpu: 2, memory: 536870912 } },
                  readinessProbe: { periodSeconds: 5, failureThreshold: 2 },
                },
              ],
            },
          },
        },
      }),
      object('Service', 'api', { spec: { type: 'LoadBalancer', selector: { app: 'api' } } }),
      object('Service', 'outside', { spec: { externalName: 'cache.example.com' } }),
      object('ConfigMap', 'settings', { data: { PAY_URL: 'https://pay.example.com' } }),
      object('Secret', 'login', { stringData: { url: 'postgres://orders-rw' } }),
      object('Cluster', 'orders', { spec: { instances: 2 } }, 'postgresql.cnpg.io/v1'),
      object(
        'Kafka',
        'bus',
        { spec: { kafka: { replicas: 3, config: { 'num.partitions': 4, 'min.insync.replicas': 2 } } } },
        'kafka.strimzi.io/v1',
      ),
      object('CronJob', 'report', { spec: { schedule: '*/5 * * * *', jobTemplate: { spec: { template: pod('report') } } } }),
      object('Job', 'migrate', { spec: { template: pod('migrate') } }),
      object('Ingress', 'front', { spec: { defaultBackend: { service: { name: 'api' } } } }),
      object('HTTPRoute', 'route', { spec: { parentRefs: [{ name: 'gate' }], rules: [{ backendRefs: [{ name: 'api' }] }] } }),
      object('NetworkPolicy', 'policy', { spec: { podSelector: { matchLabels: { app: 'none' } } } }),
      object('HorizontalPodAutoscaler', 'scaler', {
        spec: { scaleTargetRef: { name: 'api' }, minReplicas: 2, maxReplicas: 4, targetCPUUtilizationPercentage: 50 },
      }),
      object('Widget', 'widget', {}, 'example.com/v1'),
    ],
  }),
};

const terraform = {
  'main.tf': `provider "aws" { region = "eu-west-1" }
variable "stage" {}
variable "size" {}
module "remote" { source = "git::https://example.com/rds" }
module "local" {
  source   = "./local"
  for_each = toset(["blue"])
}
resource "aws_sqs_queue" "jobs" {
  for_each                  = { "mail" = 1 }
  message_retention_seconds = 600
}
resource "aws_lambda_function" "main" {
  function_name                  = "api"
  runtime                        = "nodejs20.x"
  timeout                        = 5
  memory_size                    = 256
  reserved_concurrent_executions = 9
  environment { variables = { "DB_URL" = "mysql://old.example.com", PAY_URL = "https://pay.example.com", JOBS = aws_sqs_queue.jobs["mail"].url } }
}
resource "aws_instance" "web" {
  count         = 2
  instance_type = var.stage
  user_data     = templatefile("start.tpl", { host = "cache" })
  tags          = { Component = "web", Name = "front" }
}
resource "aws_db_instance" "orders" {
  instance_class    = var.size
  allocated_storage = 20
}
resource "aws_lb" "front" { health_check {
  interval            = 10
  unhealthy_threshold = 3
} }
resource "aws_elasticache_replication_group" "pages" {
  num_node_groups         = 2
  replicas_per_node_group = 1
}
resource "aws_opensearch_domain" "index" {
  instance_count           = 3
  dedicated_master_enabled = true
  dedicated_master_count   = 3
}
resource "aws_kinesis_stream" "events" { shard_count = 2 }
resource "aws_dynamodb_table" "carts" { read_capacity = 5 }
resource "aws_cloudfront_distribution" "edge" { default_ttl = 60 }
resource "aws_wafv2_web_acl" "guard" { rate_based_statement {
  limit                 = 100
  evaluation_window_sec = 60
} }
resource "google_thing" "other" {}
`,
  'terraform.tfvars': 'size = "db.t3.small"\n',
  'start.tpl': 'connect "${host}:6379"\n',
  'local/main.tf': 'resource "aws_s3_bucket" "this" { bucket = "files" }\n',
};

const state = {
  'terraform.tfstate': json({
    version: 4,
    terraform_version: '1.9.0',
    resources: [
      {
        module: 'module.shop',
        mode: 'managed',
        type: 'aws_db_instance',
        name: 'this',
        instances: [{ index_key: 'orders', attributes: { identifier: 'db', instance_class: 'db.t3.small', endpoint: 'db.example.com' } }],
      },
      { type: 'aws_s3_bucket', name: 'tfstate', instances: [{ attributes: { bucket: 'tfstate' } }] },
    ],
  }),
};

const plan = {
  'plan.json': json({
    format_version: '1.2',
    terraform_version: '1.9.0',
    variables: { region: { value: 'eu-west-1' } },
    planned_values: {
      root_module: {
        resources: [
          { address: 'aws_sqs_queue.this', type: 'aws_sqs_queue', values: { name: 'jobs' } },
          {
            address: 'aws_ecs_service.api',
            type: 'aws_ecs_service',
            values: {
              desired_count: 2,
              cpu: 512,
              container_definitions: [
                {
                  image: 'acme/api',
                  command: ['--pay=https://pay.example.com'],
                  environment: [{ name: 'DB', value: 'mysql://old.example.com' }],
                },
              ],
            },
          },
        ],
      },
    },
    configuration: {
      root_module: { resources: [{ address: 'aws_ecs_service.api', expressions: { variables: { references: ['aws_sqs_queue.this'] } } }] },
    },
  }),
};

const cloudFormation = {
  'stack.json': json({
    Parameters: { Size: { Type: 'String' }, Host: { Default: 'old.example.com' } },
    Resources: {
      Api: {
        Type: 'AWS::Serverless::Function',
        Metadata: { 'aws:cdk:path': 'Stack/Api/Resource' },
        Properties: {
          Runtime: 'nodejs20.x',
          MemorySize: { Ref: 'Size' },
          Environment: { Variables: { DB: { 'Fn::Sub': 'mysql://${Host}' }, JOBS: { 'Fn::ImportValue': 'jobs' } } },
          Events: { Nightly: { Type: 'Schedule', Properties: { Schedule: 'rate(2 hours)' } } },
        },
      },
      Files: { Type: 'AWS::S3::Bucket', Properties: { BucketName: 'files', Tags: [{ Key: 'Component', Value: 'uploads' }] } },
      Nested: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://example.com/nested.json' } },
      Other: { Type: 'Custom::Thing' },
    },
  }),
};

const structurizr = {
  'workspace.json': json({
    model: {
      people: [{ id: 'p', name: 'Customer', relationships: [{ sourceId: 'p', destinationId: 'a', description: 'Buys' }] }],
      softwareSystems: [{ name: 'Shop', containers: [{ id: 'a', name: 'Api', technology: 'Java', tags: 'Container' }] }],
      deploymentNodes: [
        { environment: 'Test' },
        { environment: 'Live', name: 'eu-west-1', instances: 2, containerInstances: [{ containerId: 'a' }] },
      ],
    },
  }),
};

/** Name, kind, whether it has a parent, and attributes. */
const SPANS: [string, number, boolean, Record<string, string>][] = [
  ['GET', 2, false, { 'http.request.method': 'GET', 'url.path': '/orders' }],
  ['POST', 2, false, { 'http.method': 'POST', 'http.url': 'https://shop.example.com/pay' }],
  ['PUT', 2, false, { 'http.route': '/health' }],
  ['clean up', 1, false, {}],
  ['write', 3, false, { 'db.system': 'sqlite' }],
  ['read', 3, true, { 'db.system': 'postgresql', 'db.statement': 'SELECT 1', 'db.name': 'orders' }],
  ['get', 3, true, { 'db.system': 'redis', 'net.peer.name': 'cache' }],
  ['call', 3, true, { 'url.full': 'https://maps.example.com/find' }],
  ['ask', 3, true, { 'peer.service': 'stock' }],
  ['send', 4, true, { 'messaging.system': 'rabbitmq', 'messaging.destination': 'jobs' }],
];
const attributes = (all: Record<string, string>): object[] =>
  Object.entries(all).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const otlp = {
  'traces.json': json({
    resourceSpans: [
      {
        resource: { attributes: attributes({ 'service.name': 'api', 'host.name': 'one' }) },
        scopeSpans: [
          {
            spans: SPANS.map(([name, kind, isChild, own], index) => ({
              traceId: isChild ? 0 : index,
              spanId: index + 1,
              ...(isChild && { parentSpanId: 1 }),
              name,
              kind,
              startTimeUnixNano: 1000,
              endTimeUnixNano: isChild ? 2_000_000 : 9_000_000,
              attributes: attributes(own),
            })),
          },
        ],
      },
    ],
  }),
};

const jaeger = {
  'traces.json': json({
    data: [
      {
        processes: { first: { serviceName: 'api' } },
        spans: [
          {
            traceID: 't',
            spanID: 'a',
            operationName: 'buy',
            processID: 'first',
            startTime: 1,
            duration: 900,
            references: [{ spanID: 'lost' }],
          },
          {
            traceID: 't',
            spanID: 'b',
            process: { serviceName: 'stock' },
            startTime: 2000,
            duration: 100,
            references: [{ refType: 'CHILD_OF', spanID: 'a' }],
            tags: [
              { key: 'span.kind', value: 'client' },
              { key: 'peer.hostname', value: 'depot' },
            ],
          },
        ],
      },
    ],
  }),
};

const metrics = {
  'graph.prom': `traces_service_graph_request_total{client="web",server="api"} 10 1000
traces_service_graph_request_total{client="web",server="api"} 70 1060
traces_service_graph_request_total{client="api",server="db",connection_type="database"} 5 1000
traces_service_graph_request_total{client="api",server="db",connection_type="database"} 95 1060
traces_service_graph_request_server_seconds_sum{client="web",server="api"} 1 1000
traces_service_graph_request_server_seconds_sum{client="web",server="api"} 4 1060
traces_service_graph_request_server_seconds_count{client="web",server="api"} 10 1000
traces_service_graph_request_server_seconds_count{client="web",server="api"} 70 1060
`,
};
const otherMetrics = {
  'query.json': json({
    data: {
      resultType: 'vector',
      result: [{ metric: { __name__: 'istio_requests_total', source_workload: 'web', destination_workload: 'api' }, value: [1, 5] }],
    },
  }),
  'otlp.json': json({
    resourceMetrics: [
      {
        metrics: [
          { name: 'traces_service_graph_request', dataPoints: [{ attributes: attributes({ client: 'api', server: 'db' }), asInt: 5 }] },
        ],
      },
    ],
  }),
  'dependencies.json': json([{ parent: 'api', child: 'stock', callCount: 5 }]),
};

/** The files of each system. */
export const SYSTEMS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  compose,
  kubernetes,
  terraform,
  state,
  plan,
  cloudFormation,
  otherClouds,
  flux,
  serverless,
  terragrunt,
  structurizr,
  otlp,
  jaeger,
  metrics,
  otherMetrics,
};

/** The first file, and all JSON files. */
export function sourcesOf(files: object): string[] {
  return Object.keys(files).filter((path, index) => index === 0 || path.endsWith('.json'));
}
