import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { exportArchitecture, isSafePath } from '../../../../../src/features/export/index.js';
import { cronOf } from '../../../../../src/features/export/targets/kubernetes/schedule.js';
import { at, exported, find } from './cluster.js';
import { example } from '../../design.js';
import { archString, HOSTILE } from '../../output/hostile.js';

const REGION = 'region home "eu-west-1" { zones: 3 }';
const SHOP = `
  ${REGION}
  users people { rate: 10/s }
  load_balancer entry { in: home drain: 90s health_check: { interval: 4s, failures: 5, timeout: 2s, path: "/healthz" } }
  web_server web { in: home replicas: 3 zones: 3 }
  app_server api { in: home scaling: { min: 2, max: 9, target: 65%, cooldown: 2m } cpu_share: 2 memory: 4GiB }
  cache pages { in: home capacity: 2GiB eviction: lfu }
  sql_database orders { in: home storage: 50GiB }
  app_server lonely { in: home }
  flow buy { people -> entry -> web -> api -> pages: read on miss -> orders: read }`;

describe('A Kubernetes export', () => {
  test('runs programs as Deployments of their size, and databases through operators', async () => {
    const cluster = await exported(SHOP);
    const kinds = (kind: string): string[] => cluster.objects.filter((each) => each.kind === kind).map(({ metadata }) => metadata.name);
    expect(kinds('Deployment')).toEqual(['web', 'api', 'pages', 'lonely']);
    expect(kinds('Cluster')).toEqual(['orders']);
    expect(kinds('Service')).toEqual(['web', 'api', 'pages', 'lonely']);
    const api = find(cluster, 'Deployment', 'api', 'spec.template.spec.containers.0');
    expect(at(api, 'resources')).toEqual({ requests: { cpu: '2000m', memory: '4096Mi' }, limits: { cpu: '2000m', memory: '4096Mi' } });
    expect(find(cluster, 'Deployment', 'web', 'spec.template.spec.containers.0.resources.limits.cpu')).toBeUndefined();
    expect(find(cluster, 'Cluster', 'orders', 'spec.storage.size')).toBe('50Gi');
    expect(find(cluster, 'Deployment', 'pages', 'spec.template.spec.containers.0.args')).toEqual(
      expect.arrayContaining(['--maxmemory', String(2 * 2 ** 30), '--maxmemory-policy', 'allkeys-lfu']),
    );
  });

  test('has the number of pods from the design or an autoscaler, and a disruption budget', async () => {
    const cluster = await exported(SHOP);
    expect(find(cluster, 'Deployment', 'web', 'spec.replicas')).toBe(3);
    expect(find(cluster, 'Deployment', 'api', 'spec.replicas')).toBeUndefined();
    const spec = find(cluster, 'HorizontalPodAutoscaler', 'api', 'spec');
    expect(spec).toMatchObject({ minReplicas: 2, maxReplicas: 9, behavior: { scaleDown: { stabilizationWindowSeconds: 120 } } });
    expect(at(spec, 'metrics.0.resource.target')).toEqual({ type: 'Utilization', averageUtilization: 65 });
    expect(find(cluster, 'PodDisruptionBudget', 'web', 'spec.maxUnavailable')).toBe(1);
    expect(find(cluster, 'PodDisruptionBudget', 'api', 'spec')).toBeDefined();
    expect(find(cluster, 'PodDisruptionBudget', 'lonely', 'spec')).toBeUndefined();
  });

  test('spreads pods over the zones of the design, and has the health check of the load balancer', async () => {
    const cluster = await exported(SHOP);
    const pod = (name: string, path: string): unknown => find(cluster, 'Deployment', name, `spec.template.spec.${path}`);
    expect(pod('web', 'topologySpreadConstraints.0')).toMatchObject({
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
      minDomains: 3,
    });
    expect(pod('api', 'topologySpreadConstraints.0.whenUnsatisfiable')).toBe('ScheduleAnyway');
    expect(pod('web', 'containers.0.readinessProbe')).toEqual({
      httpGet: { path: '/healthz', port: 8080 },
      periodSeconds: 4,
      timeoutSeconds: 2,
      failureThreshold: 5,
    });
    expect(pod('web', 'terminationGracePeriodSeconds')).toBe(90);
    expect(pod('api', 'containers.0.readinessProbe.tcpSocket')).toEqual({ port: 'main' });
  });

  test('runs a schedule as a CronJob, which can connect only to its targets', async () => {
    const cluster = await exported(`${REGION}
      app_server reports { in: home } app_server other { in: home } message_queue letters { in: home engine: kafka }
      schedule nightly { every: 1d at: 02:30 count: 5 overlap: skip } schedule mails { every: 1h }
      flow f { nightly -> reports } flow g { mails -> letters } letters -> reports`);
    expect(find(cluster, 'CronJob', 'nightly', 'spec')).toMatchObject({ schedule: '30 2 * * *', concurrencyPolicy: 'Forbid' });
    const args = find(cluster, 'CronJob', 'nightly', 'spec.jobTemplate.spec.template.spec.containers.0.args') as string[];
    expect(args.at(-1)).toBe('http://reports:8080/?start=[1-5]');
    expect(find(cluster, 'NetworkPolicy', 'nightly', 'spec.egress.0.to.0.podSelector.matchLabels')).toEqual({
      'app.kubernetes.io/name': 'reports',
    });
    expect(find(cluster, 'NetworkPolicy', 'reports', 'spec.ingress.0.from')).toEqual([
      { podSelector: { matchLabels: { 'app.kubernetes.io/name': 'nightly' } } },
    ]);
    expect(find(cluster, 'CronJob', 'mails', 'spec')).toBeUndefined();
    expect(cluster.notes).toContain('mails: It is not exported, because it starts no program that runs in a cluster');
    expect(cluster.notes).toContain('nightly: A CronJob sends `POST /` to `reports`');
  });

  // Cron restarts its steps every hour and every day, so they must divide it.
  test.each<[every: number, at: number | undefined, expression: string, seconds: number]>([
    [60, undefined, '* * * * *', 60],
    [900, undefined, '0-59/15 * * * *', 900],
    [1500, undefined, '0-59/20 * * * *', 1200],
    [3600, 1800, '30 * * * *', 3600],
    [6 * 3600, 8 * 3600, '0 2-23/6 * * *', 6 * 3600],
    [5 * 3600, undefined, '0 0-23/4 * * *', 4 * 3600],
    [86_400, 9000, '30 2 * * *', 86_400],
    [3 * 86_400, undefined, '0 0 * * *', 86_400],
    [7 * 86_400, 3600, '0 1 * * 0', 7 * 86_400],
  ])('an interval of %d s with the start %s is `%s`', (every, from, expression, seconds) => {
    expect(cronOf(every, from)).toEqual({ expression, seconds });
  });

  test('has network policies for the connections of the flows, scraping and operators only', async () => {
    const cluster = await exported(SHOP);
    const policies = cluster.objects.filter(({ kind }) => kind === 'NetworkPolicy');
    expect(find(cluster, 'NetworkPolicy', 'default-deny', 'spec')).toEqual({ podSelector: {}, policyTypes: ['Ingress', 'Egress'] });
    const all = (value: unknown): readonly unknown[] => (Array.isArray(value) ? (value as readonly unknown[]) : []);
    const peers = (rules: unknown, side: 'from' | 'to'): string[] =>
      all(rules).flatMap((rule) =>
        all(at(rule, side)).map((peer) => {
          const pods = Object.values(at(peer, 'podSelector.matchLabels') ?? {});
          const namespaces = Object.keys(at(peer, 'namespaceSelector.matchLabels') ?? {});
          return `${pods.join()}${namespaces.join()}:${all(at(rule, 'ports'))
            .map((port) => at(port, 'port'))
            .join()}`;
        }),
      );
    const ways = policies.flatMap((each) => {
      const { name } = each.metadata;
      return [
        ...peers(at(each, 'spec.ingress'), 'from').map((from) => `${from} > ${name}`),
        ...(name === 'names' ? [] : peers(at(each, 'spec.egress'), 'to').map((to) => `${name} < ${to}`)),
      ];
    });
    expect(ways.sort()).toEqual(
      [
        'spandrel/gateway:8080 > web',
        'entry:8080 > web',
        ...['9090 > web', '9090 > api', '9090 > lonely', '9121 > pages', '9187 > orders'].map((to) => `spandrel/monitoring:${to}`),
        'spandrel/operator:5432,8000 > orders',
        'orders: > orders',
        'orders < orders:',
        'web < api:8080',
        'web:8080 > api',
        'api < pages:6379',
        'api:6379 > pages',
        'api < orders:5432',
        'api:5432 > orders',
      ].sort(),
    );
    expect(find(cluster, 'NetworkPolicy', 'lonely', 'spec.egress')).toBeUndefined();
  });

  test('passes addresses to programs, and passwords only from a Secret', async () => {
    const cluster = await exported(SHOP);
    expect(find(cluster, 'ConfigMap', 'api', 'data')).toEqual({
      PORT: '8080',
      METRICS_PORT: '9090',
      PAGES_ADDRESS: 'pages:6379',
      ORDERS_ADDRESS: 'orders-rw:5432',
      ORDERS_READ_ADDRESS: 'orders-rw:5432',
      ORDERS_USER: 'app',
      ORDERS_DATABASE: 'app',
    });
    const api = find(cluster, 'Deployment', 'api', 'spec.template.spec.containers.0');
    expect(at(api, 'env')).toEqual([
      { name: 'PAGES_PASSWORD', valueFrom: { secretKeyRef: { name: 'secret--pages-password', key: 'PAGES_PASSWORD' } } },
      { name: 'ORDERS_PASSWORD', valueFrom: { secretKeyRef: { name: 'orders-app', key: 'password' } } },
    ]);
    expect(parse(cluster.files.get('kustomization.yaml') ?? '')).toMatchObject({
      secretGenerator: [{ name: 'passwords', envs: ['secrets.env'] }, { name: 'secret--pages-password' }],
      images: [{ name: 'web' }, { name: 'api' }, { name: 'lonely' }],
    });
    expect(cluster.files.get('secrets.env.example')).toBe('PAGES_PASSWORD=\n');
    const all = [...cluster.files.values()].join('\n');
    expect(all).not.toMatch(/^kind: Secret\b/m);
  });

  test('runs programs without privileges', async () => {
    const spec = find(await exported(SHOP), 'Deployment', 'web', 'spec.template.spec');
    expect(spec).toMatchObject({ automountServiceAccountToken: false, securityContext: { runAsNonRoot: true } });
    expect(at(spec, 'containers.0.securityContext')).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    });
  });

  test('runs software as the user of its image, which owns the volume', async () => {
    const cluster = await exported(`${SHOP} cache kept { in: home persistence: on }`);
    const spec = find(cluster, 'StatefulSet', 'kept', 'spec.template.spec');
    expect(at(spec, 'securityContext')).toMatchObject({ runAsNonRoot: true, runAsUser: 999, fsGroup: 999 });
    expect(at(spec, 'containers.0.securityContext.capabilities')).toEqual({ drop: ['ALL'] });
    expect(find(cluster, 'Deployment', 'pages', 'spec.template.spec.securityContext')).not.toHaveProperty('fsGroup');
  });

  test('enforces the restricted Pod Security Standard, unless an operator does not meet it', async () => {
    const label = async (text: string): Promise<unknown> => at((await exported(text)).objects[0], 'metadata.labels');
    expect(await label(SHOP)).toEqual({ 'pod-security.kubernetes.io/enforce': 'restricted' });
    expect(await label(`${SHOP} message_queue q { in: home engine: kafka }`)).toEqual({
      'pod-security.kubernetes.io/enforce': 'baseline',
      'pod-security.kubernetes.io/warn': 'restricted',
    });
  });

  test('lists exactly its files in the kustomization', async () => {
    const { files } = await exported(SHOP);
    const { resources } = parse(files.get('kustomization.yaml') ?? '') as { resources: string[] };
    const written = [...files.keys()].filter((path) => path.endsWith('.yaml') && path !== 'kustomization.yaml');
    expect([...resources].sort()).toEqual(written.sort());
  });
});

describe('Users reach the cluster', () => {
  test('through a Gateway with the domains of the design and a certificate', async () => {
    const cluster = await exported(
      `${REGION} users u { rate: 1/s } dns n "shop.example" { targets: [lb] } load_balancer lb { in: home } web_server a { in: home } web_server b { in: home }
       flow f { u -> n -> lb -> a } flow g { u -> n -> lb -> b }`,
    );
    expect(find(cluster, 'Gateway', 'lb', 'spec.listeners.0')).toMatchObject({
      name: 'https',
      tls: { certificateRefs: [{ name: 'lb-tls' }] },
    });
    expect(find(cluster, 'HTTPRoute', 'lb', 'spec')).toMatchObject({
      parentRefs: [{ name: 'lb', sectionName: 'https' }],
      hostnames: ['shop.example'],
      rules: [
        { matches: [{ path: { value: '/' } }], backendRefs: [{ name: 'a', port: 8080 }] },
        { matches: [{ path: { value: '/b' } }], backendRefs: [{ name: 'b', port: 8080 }] },
      ],
    });
    expect(find(cluster, 'HTTPRoute', 'lb.redirect', 'spec.rules.0.filters.0.requestRedirect.scheme')).toBe('https');
    expect(cluster.notes).toContain('lb: Requests under `/b/*` go to `b`, because no `route` of a flow gives their path.');
  });

  test('through a cloud load balancer on layer 4, from any address', async () => {
    const cluster = await exported(
      `${REGION} users u { rate: 1/s } load_balancer lb { in: home layer: l4 algorithm: ip_hash } app_server a { in: home } u -> lb -> a`,
    );
    expect(find(cluster, 'Service', 'lb', 'spec')).toMatchObject({ type: 'LoadBalancer', selector: { 'app.kubernetes.io/name': 'a' } });
    expect(find(cluster, 'NetworkPolicy', 'a', 'spec.ingress.0.from')).toEqual([{ ipBlock: { cidr: '0.0.0.0/0' } }]);
    expect(cluster.notes).toContain('lb: `algorithm` is not exported: set it in your Gateway implementation');
  });

  test('but an internal load balancer is only a Service', async () => {
    const cluster = await exported(
      `${REGION} app_server a { in: home } load_balancer lb { in: home } app_server b { in: home } a -> lb -> b`,
    );
    expect(find(cluster, 'Gateway', 'lb', 'spec')).toBeUndefined();
    expect(find(cluster, 'ConfigMap', 'a', 'data')).toMatchObject({ B_ADDRESS: 'b:8080' });
  });
});

test('Each region is a separate cluster', async () => {
  const cluster = await exported(
    'region east "us-east-1" {} region west "eu-west-1" {} app_server a { in: east } app_server b { in: west } a -> b',
  );
  expect([...cluster.files.keys()]).toEqual(expect.arrayContaining(['east/a.yaml', 'west/b.yaml', 'README.md']));
  expect(cluster.notes).toContain('a: It calls `b` in another region, which is another cluster. No connection between them is exported.');
  expect(find(cluster, 'ConfigMap', 'a', 'data')).toEqual({ PORT: '8080', METRICS_PORT: '9090' });
});

test('Components without a Kubernetes object have a note', async () => {
  const { notes } = await exported(
    `${REGION} app_server a { in: home zone: 1 } function f { in: home } prometheus p { in: home managed: on } waf w { } sql_database d { in: home shards: 2 }`,
  );
  for (const said of [
    'a: It runs in one zone',
    'f: Kubernetes has no functions',
    'p: It is managed, so it is not installed',
    'w: It is not exported: use the WAF of your Gateway implementation',
    'd: It has one shard here',
  ])
    expect(notes).toContain(said);
});

test('The README of the shop lists its workloads', async () => {
  const { files } = exportArchitecture(await example('shop.arch'), 'kubernetes');
  const readme = files.find(({ path }) => path === 'README.md')?.text ?? '';
  expect(readme).toContain('| `api` | Deployment | 8 to 60 |');
});

test.each(HOSTILE.filter((text) => text.length < 300))('A design with the text %j cannot inject it into manifests', async (text) => {
  const string = archString(text);
  const { objects, files } = await exported(`
    architecture a ${string}
    users __proto__ ${string} { rate: 1/s }
    dns names ${string} { }
    load_balancer constructor ${string} { health_check: { path: ${string} } owner: ${string} }
    web_server toString ${string} { instance: ${string} }
    sql_database valueOf ${string} { version: ${string} instance: ${string} }
    flow f ${string} { __proto__ -> names -> constructor -> toString -> valueOf }`);
  expect([...files.keys()].every(isSafePath)).toBe(true);
  expect(objects.map(({ kind }) => kind).sort()).toEqual([
    'Cluster',
    'ConfigMap',
    'Deployment',
    'Gateway',
    'HTTPRoute',
    'HTTPRoute',
    'Namespace',
    'NetworkPolicy',
    'NetworkPolicy',
    'NetworkPolicy',
    'NetworkPolicy',
    'NetworkPolicy',
    'Service',
    'ServiceAccount',
  ]);
});
