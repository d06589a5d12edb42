import { describe, expect, test } from 'vitest';
import { assumedCostNotes } from '../../../src/features/report/cost.js';
import { accuracyText } from '../../../src/features/report/metric-text.js';
import { imported, importFiles, type Files } from './imported.js';

/** A resource in HCL. Semicolons separate its lines. */
const resource = (type: string, name: string, body = ''): string => `resource "${type}" "${name}" {\n${body.replaceAll(';', '\n')}\n}\n`;
const remote = (name: string, source: string, body: string): string =>
  `module "${name}" {\nsource = "${source}"\n${body.replaceAll(';', '\n')}\n}\n`;
const terraform = (...blocks: string[]): Files => ({ 'main.tf': blocks.join('') });
const release = (chart: string, values = '{}'): string =>
  resource('helm_release', 'a', `name = "a"; repository = "bitnami"; chart = "${chart}"; values = ["${values}"]`);
/** A design without comments, on one line. */
const plain = (text: string): string => text.replace(/\/\/.*/g, '').replace(/\s+/g, ' ');
const database = resource('aws_db_instance', 'orders', 'engine = "postgres"');

describe('settings of the clouds and of charts', () => {
  test.each([
    ['azurerm_linux_virtual_machine_scale_set', 'instances = 4; zones = ["2"]', 'replicas: 4 zone: 1'],
    ['azurerm_linux_virtual_machine_scale_set', 'instances = 4; zones = ["2", "3"]', 'zones: 2'],
    ['azurerm_postgresql_flexible_server', 'high_availability { mode = "SameZone" }', 'zones: 1'],
    ['azurerm_postgresql_flexible_server', 'zone = "1"; high_availability { mode = "ZoneRedundant" }', 'encryption: at_rest }'],
    ['azurerm_container_app', 'template { min_replicas = 2 }', 'scaling: { min: 2, max: 10 }'],
    [
      'azurerm_servicebus_queue',
      'lock_duration = "PT1M30S"; default_message_ttl = "P2D"',
      'retention: 2d consumer_timeout: 90s max_receives: 10',
    ],
    ['azurerm_mssql_database', 'sku_name = "BC_Gen5_8"', 'replication_factor: 4'],
    ['azurerm_redis_cache', 'family = "P"; capacity = 2; shard_count = 2', 'capacity: 26GiB'],
    ['azurerm_cosmosdb_account', 'location = "eastus"; geo_location { location = "uksouth" }', 'a_uksouth { in: uksouth'],
    [
      'google_cloud_run_v2_service',
      'template {; max_instance_request_concurrency = 4; timeout = "9s"; }',
      'max: 100 } threads: 4 timeout: 9s',
    ],
    ['google_redis_instance', 'tier = "STANDARD_HA"; read_replicas_mode = "READ_REPLICAS_ENABLED"', 'replication_factor: 3'],
    ['google_memcache_instance', 'node_count = 2; node_config { memory_size_mb = 2048 }', 'capacity: 4GiB'],
    ['google_cloudfunctions2_function', 'service_config { available_memory = "1073741824" }', 'memory: 1GiB'],
    ['google_compute_instance', 'machine_type = "t2d-standard-60"', 'instance: "t2d-standard-60"'],
    ['google_sql_database_instance', 'database_flags {; name = "max_connections"; value = 70; }', 'connections: 70'],
  ])('%s with %s', async (type, body, expected) => {
    const files = terraform(resource(type, 'a', body));
    expect(plain((await imported(files)).text)).toContain(expected);
    expect(importFiles(files).unread).toEqual([]);
  });

  test.each([
    ['mongodb', 'replicaCount: 3', 'replication_factor: assumed 1'],
    ['shop', 'ingress: { enabled: true }', 'tls: assumed none'],
    ['shop', 'ingress: { enabled: true, tls: [] }', 'tls: none'],
    ['elasticsearch', '{}', 'nodes: assumed 2'],
    ['clickhouse', '{}', 'engine: clickhouse replicas: assumed 6 replication_factor: assumed 3'],
  ])('the chart %s with %s', (chart, values, expected) => {
    expect(plain(importFiles(terraform(release(chart, values))).text)).toContain(expected);
  });

  test.each([
    [80, 'workers: 2 threads: 3'],
    [4, 'threads: 4 managed: on }'],
  ])('a concurrency of %i in Cloud Run and the threads of its program give the lower limit', (limit, expected) => {
    const body = `template {; max_instance_request_concurrency = ${limit}; containers { command = ["gunicorn", "--workers=2", "--threads=3"] }; }`;
    expect(plain(importFiles(terraform(resource('google_cloud_run_v2_service', 'a', body))).text)).toContain(expected);
  });

  test.each([
    ['Y1', '5m'],
    ['EP1', '30m'],
    ['P1v3', '30m'],
  ])('a function on the plan %s times out after %s', async (sku, timeout) => {
    const { text } = await imported(
      terraform(
        resource('azurerm_service_plan', 'a', `sku_name = "${sku}"`),
        resource('azurerm_linux_function_app', 'a', 'service_plan_id = azurerm_service_plan.a.id'),
      ),
    );
    expect(text).toContain(`timeout: assumed ${timeout}`);
  });

  test('the name of a server with workers does not change its limits', () => {
    const [web, api] = ['web', 'api'].map((name) =>
      importFiles({
        'compose.yaml': `services:\n  ${name}: { image: shop/app, command: gunicorn --workers=2 --threads=3, cpus: 0.5, mem_limit: 1g }`,
      }),
    );
    for (const { text, unread } of [web!, api!]) {
      expect(plain(text)).toContain('{ replicas: 1 cpu_share: 0.5 memory: 1GiB workers: 2 threads: 3 }');
      expect(unread).toEqual([]);
    }
  });

  test.each([300, 0])('Traffic Manager and Route 53 keep a TTL of %i s', async (ttl) => {
    const azure = terraform(
      resource('azurerm_linux_web_app', 'api'),
      resource('azurerm_traffic_manager_profile', 'a', `dns_config { ttl = ${ttl} }`),
      resource(
        'azurerm_traffic_manager_azure_endpoint',
        'a',
        'profile_id = azurerm_traffic_manager_profile.a.id; target_resource_id = azurerm_linux_web_app.api.id',
      ),
    );
    const aws = terraform(
      resource('aws_instance', 'api'),
      resource('aws_route53_record', 'a', `name = "shop.example.com"; type = "A"; ttl = ${ttl}; records = [aws_instance.api.public_ip]`),
    );
    for (const files of [azure, aws]) expect((await imported(files)).text).toContain(`ttl: ${ttl}s`);
    expect(importFiles(azure).text).toContain('health_check: { interval: 30s, failures: 4 }');
  });

  test('groups in different zones do not fail together', () => {
    const groups = ['b', 'd'].map((zone) => resource('google_compute_instance_group_manager', zone, `zone = "europe-west1-${zone}"`));
    expect(importFiles(terraform(...groups)).text.match(/zone: \d/g)).toEqual(['zone: 1', 'zone: 2']);
  });
});

describe('settings that are not imported', () => {
  test.each<[string, Files, RegExp, string]>([
    [
      'an attached resource',
      terraform(
        resource('aws_autoscaling_group', 'api', 'min_size = 2; max_size = 4'),
        resource('aws_autoscaling_schedule', 'night', 'autoscaling_group_name = aws_autoscaling_group.api.name; max_size = 9'),
      ),
      /^api \(main.tf:1\): max_size$/,
      'replicas: assumed 2 scaling: assumed',
    ],
    [
      'an unknown value',
      terraform('variable "ha" {}\n', resource('aws_db_instance', 'a', 'multi_az = var.ha')),
      /: multi_az$/,
      'replication_factor: assumed 1',
    ],
    [
      'the batch of a function',
      terraform(
        resource('aws_lambda_function', 'mail'),
        resource('aws_lambda_event_source_mapping', 'a', 'function_name = aws_lambda_function.mail.arn; batch_size = 5'),
      ),
      /^mail .*: batch_size$/,
      'function mail',
    ],
    ['Helm values', terraform(release('redis', 'master: { persistence: { size: 9Gi } }')), /^a \(main.tf.*: persistence.size$/, 'cache a'],
    [
      'Kubernetes',
      {
        'a.yaml': `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: api }\nspec: { replicas: 2, template: { spec: {
          nodeSelector: { topology.kubernetes.io/zone: a },
          containers: [{ name: api, image: shop/api, resources: { limits: { cpu: 1 }, requests: { cpu: 100m } } }] } } }`,
      },
      /^api \(a.yaml.*: nodeSelector.zone, requests.cpu$/,
      'replicas: 2 cpu_share: 1',
    ],
    [
      'a limit that the kind lacks',
      { 'compose.yaml': 'services:\n  db: { image: postgres, mem_limit: 1g }' },
      /^db .*: mem_limit$/,
      'replication_factor: 1',
    ],
    [
      'a proxy',
      {
        'compose.yaml': 'services:\n  lb: { image: haproxy, volumes: ["./haproxy.cfg:/etc/haproxy.cfg"] }',
        'haproxy.cfg': 'defaults\n  timeout server 5s\n  timeout queue 1s\n',
      },
      /^lb .*: timeout queue$/,
      'replicas: 1',
    ],
  ])('%s', (_, files, line, expected) => {
    const { unread, text } = importFiles(files);
    expect(unread).toEqual([expect.stringMatching(line)]);
    expect(plain(text)).toContain(expected);
  });
});

const SERVED_API = `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: api }
spec: { template: { metadata: { labels: { app: api } }, spec: { containers: [{ name: api, image: shop/api }] } } }
---\napiVersion: v1\nkind: Service\nmetadata: { name: api }\nspec: { selector: { app: api } }`;

describe('an absence needs proof', () => {
  test.each<[string, Files, string]>([
    ['an alarm', terraform(database, resource('aws_cloudwatch_metric_alarm', 'a', 'id = aws_db_instance.orders.id')), 'backup: off'],
    [
      'an unknown module',
      terraform(database, remote('vault', 'acme/vault/aws', 'arn = aws_db_instance.orders.arn')),
      'backup: assumed off',
    ],
    [
      'a selection by tags',
      terraform(database, resource('aws_backup_selection', 'a', 'selection_tag { key = "a" }')),
      'backup: assumed off',
    ],
    [
      'a container with its volume',
      {
        'compose.yaml':
          'services:\n  db: { image: postgres, volumes: ["data:/a"] }\n  copy: { image: restic/restic, volumes: ["data:/b"] }',
      },
      'backup: assumed off',
    ],
  ])('a database beside %s', (_, files, expected) => {
    expect(importFiles(files).text).toContain(expected);
  });

  test.each([
    ['components: ["https://git.example.com/probes?ref=v1"]', false],
    ['patches: [{ path: "https://git.example.com/probes.yaml" }]', false],
    ['patches: [{ path: missing.yaml, target: { kind: Deployment } }]', false],
    ['transformers: [missing.yaml]', false],
    ['replacements: [{ targets: [{ select: { name: api }, fieldPaths: [spec.replicas] }] }]', false],
    ['replacements: [{ targets: [{ select: { name: api }, fieldPaths: [metadata.labels.team] }] }]', true],
    ['patches: [{ path: missing.yaml, target: { kind: Ingress } }]', true],
    ['bases: ["https://git.example.com/other?ref=v1"]', true],
  ])('a workload of a kustomization with %s', (step, isProven) => {
    const { text } = importFiles({
      'kustomization.yaml': `resources: [api.yaml]\n${step}`,
      'api.yaml': SERVED_API,
    });
    expect(plain(text)).toContain(isProven ? 'api { replicas: 1 readiness: off }' : 'api { replicas: assumed 1 }');
  });

  test('an Ingress without a certificate stays a fact beside one that a skipped patch can change', () => {
    const ingress = (name: string): string =>
      `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: { name: ${name} }\nspec: { defaultBackend: { service: { name: api } } }`;
    const tls = (target: string) =>
      /tls: (?:assumed )?none/.exec(
        importFiles({
          'kustomization.yaml': `resources: [a.yaml, b.yaml, api.yaml]\npatches: [{ path: missing.yaml, target: { ${target} } }]`,
          'a.yaml': ingress('a'),
          'b.yaml': ingress('b'),
          'api.yaml': SERVED_API,
        }).text,
      )?.[0];
    expect([tls('name: a'), tls('kind: Ingress')]).toEqual(['tls: none', 'tls: assumed none']);
  });

  test('a failover group has a secondary', async () => {
    const { text, findings } = await imported(
      terraform(
        resource('azurerm_linux_web_app', 'api', 'location = "eastus"; app_settings = { DB_HOST = azurerm_mssql_database.a.id }'),
        resource('azurerm_mssql_server', 'far', 'location = "ukwest"'),
        resource('azurerm_mssql_database', 'a'),
        resource(
          'azurerm_mssql_failover_group',
          'a',
          'databases = [azurerm_mssql_database.a.id]; partner_server { id = azurerm_mssql_server.far.id }',
        ),
      ),
    );
    expect(text).toMatch(/sql_database a_ukwest \{[^}]*follows: a\b/);
    expect(findings.filter(({ severity, message }) => severity === 'warning' && message.includes('no replica'))).toEqual([]);
  });
});

describe('modules of an organisation that are not installed', () => {
  test.each(['aws', 'azurerm', 'google'])('a service and its stores on %s', async (provider) => {
    const source = (name: string): string => `git::https://ci:hunter2@git.example.com/platform.git//modules/${name}?ref=v3`;
    const { kinds, calls, notes, text } = await imported(
      terraform(
        `provider "${provider}" {}\n`,
        remote('api', source('java-service'), 'image = "a"; env = { DB_HOST = module.orders.host }; redis_url = module.sessions.url'),
        remote('orders', source('postgres-server'), 'storage_gb = 20'),
        remote('sessions', source('redis'), 'memory = 2'),
        remote('alarms', source('service-alarms'), 'cpu = 80'),
        remote('pager', source('pager-service'), 'name = "a"'),
      ),
    );
    expect(kinds).toMatchObject({ api: 'app_server', orders: 'sql_database', sessions: 'cache' });
    expect(calls).toEqual(['api -> orders', 'api -> sessions']);
    expect(notes).toContain('What do the modules of api, orders, sessions create?');
    expect(text).not.toMatch(/(?:replicas|replication_factor|backup): (?!assumed)/);
  });
});

test('the cost of an imported design has the mark of its assumptions', async () => {
  const { results } = await imported({ 'compose.yaml': 'services:\n  api: { image: shop/api, ports: ["80:80"] }' });
  expect(assumedCostNotes(results!)).toHaveLength(1);
  expect(accuracyText({ ...results!.whole.cost!, accuracy: 'simulated' })).toBe('simulated, rests on assumptions');
});
