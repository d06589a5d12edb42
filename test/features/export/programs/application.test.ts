import { describe, expect, test } from 'vitest';
import { exportArchitecture, reconcile, type ExportTarget } from '../../../../src/features/export/index.js';
import { exported, find } from '../targets/kubernetes/cluster.js';
import { composeService, kubernetesVariables } from '../targets/compose/containers.js';
import { builtText } from '../built/index.js';
import { design } from '../design.js';
import { notesOf, only, planned, shop } from '../planned.js';

async function output(text: string, target: ExportTarget): Promise<{ text: string; notes: string }> {
  const { files, notes } = exportArchitecture(await design(text), target);
  return { text: builtText({ files }), notes: notes.join('\n') };
}

describe('A program', () => {
  const OWN = shop({ web: 'image: "hub.example:5000/web:1.4" command: ["run", "$(A)"] port: 80 env: { PRICE: "$5" } secrets: ["KEY"]' });

  test('has its settings in Compose', async () => {
    expect(await composeService(OWN, 'web')).toMatchObject({
      image: '${WEB_IMAGE:-hub.example:5000/web:1.4}',
      command: ['run', '$$(A)'],
      environment: { PORT: '80', PRICE: '$$5', KEY: '${WEB__KEY:?set it in .env}', DB_READ_ADDRESS: 'db:5432' },
    });
    const { text } = await output(OWN, 'compose');
    expect(text).toMatch(/^WEB__KEY=$/m);
    expect(text).toContain(' web:80 ');
  });

  test('has its settings in Kubernetes', async () => {
    const cluster = await exported(OWN);
    expect(cluster.files.get('kustomization.yaml')).toMatch(/newName: hub.example:5000\/web\s+newTag: "1.4"/);
    expect(find(cluster, 'Deployment', 'web', 'spec.template.spec')).toMatchObject({
      securityContext: { sysctls: [{ value: '80' }] },
      containers: [{ args: ['run', '$$(A)'] }],
    });
    expect(await kubernetesVariables(OWN, 'web')).toMatchObject({ PORT: '80', PRICE: '$5', KEY: { secretKeyRef: { key: 'WEB__KEY' } } });
  });

  test('has its port in the target group and in the security group', async () => {
    const { balancers, access } = only(await planned(shop({ web: 'port: 3000' })));
    expect(balancers[0]?.targets[0]?.port).toBe(3000);
    expect(access).toContainEqual(expect.objectContaining({ to: { party: 'component', key: 'web' }, port: 3000 }));
  });

  test.each(['terraform', 'cdk', 'compose', 'kubernetes'] as const)('gets notes on clashes and invalid values in %s', async (target) => {
    const web = 'image: "hidden}" env: { PORT: "hidden", KEY: "hidden", "a b": "hidden" } secrets: ["DB_PASSWORD", "KEY", "K=hidden"]';
    const { text, notes } = await output(shop({ web }), target);
    for (const part of ['`image` is not', '`PORT` in `env`', '`DB_PASSWORD` in `secrets`', '`KEY` is in', '3 of `env`', '3 of `secrets`'])
      expect(notes).toContain(part);
    expect(text).not.toContain('hidden');
  });
});

describe('A function', () => {
  test('gets no variable and no image that Lambda rejects', async () => {
    const { text, notes } = await output('function f { image: "hidden:1" env: { AWS_REGION: "hidden" } }', 'terraform');
    expect(notes).toMatch(/`AWS_REGION` in `env`.*from ECR/s);
    expect(text).not.toContain('hidden');
  });

  test.each(['terraform', 'cdk'] as const)('loses the common names in %s when they could exceed 4 KB', async (target) => {
    const withShards = (shards: number) => output(`function f\nsql_database db { shards: ${shards} }\nf -> db`, target);
    expect((await withShards(2)).text).toContain('DB_ADDRESS');
    const { text, notes } = await withShards(16);
    expect(text).toContain('DB_HOSTS');
    expect(text).not.toContain('DB_ADDRESS');
    expect(notes).toContain('4 KB');
  });
});

describe('Calls between services', () => {
  const calling = (...options: string[]): string =>
    `users u { rate: 1/s }\napp_server a\napp_server b\nflow f {\nu -> a\n${options.map((each) => `a -> b { ${each} }\n`).join('')}}`;

  test.each([
    [['timeout: 1500ms', 'timeout: 20s'], 'http', 300, 20, undefined],
    [['timeout: 10m', ''], 'http', 601, 0, undefined],
    [['protocol: "gRPC" timeout: 1500ms'], 'grpc', 300, 2, 'kubernetes.io/h2c'],
    [['protocol: "grpc"', 'protocol: "h2"'], 'http2', 300, 0, 'kubernetes.io/h2c'],
    [['protocol: "grpc" timeout: 1s', 'timeout: 1s'], 'tcp', 300, 0, 'kubernetes.io/h2c'],
    [['protocol: "websocket" timeout: 1s'], 'tcp', 0, 0, 'kubernetes.io/ws'],
  ])('with %j set the proxy and the Service', async (options, protocol, idleTimeout, requestTimeout, appProtocol) => {
    const plan = await planned(calling(...options));
    expect(only(plan).services[1]?.connect).toEqual({ protocol, idleTimeout, requestTimeout });
    expect(notesOf(plan, 'b')).toContain('Service Connect retries');
    expect(find(await exported(calling(...options)), 'Service', 'b', 'spec.ports.0.appProtocol')).toBe(appProtocol);
  });

  test('warn of another protocol than that of the last export', async () => {
    const { files, kept } = exportArchitecture(await design(calling('')), 'terraform');
    const { manifest } = reconcile(files, null, new Map(), { kept });
    const notesFor = async (options: string) => exportArchitecture(await design(calling(options)), 'terraform', manifest.text).notes.join();
    expect(await notesFor('protocol: "grpc"')).toContain('b: ECS rejects another protocol');
    expect(await notesFor('timeout: 1s')).not.toContain('ECS rejects');
  });
});

describe('Telemetry on AWS', () => {
  const SERVER = 'app_server a { instrument: [metrics, logs, traces] trace_sampling: head(10%) }\n';

  test('has no sidecar without a receiver', async () => {
    expect(only(await planned(SERVER)).services[0]?.telemetry).toBeUndefined();
  });

  test('follows shippers to the store, and opens its port', async () => {
    const plan = await planned(`${SERVER}fluent_bit f { exports_to: [g] }\nfluentd g { exports_to: [l, m] }\nloki l\nloki m`);
    expect(only(plan).services[0]?.telemetry).toMatchObject({ logs: { store: { origin: { key: 'l' } } }, traces: null, scrapes: [] });
    expect(only(plan).access.map(({ port }) => port)).toEqual([443, 3100]);
    expect(notesOf(plan, 'a')).toContain('not to `m`');
  });

  test('has the sampling of the design, and uses X-Ray without a store', async () => {
    const { text } = await output(`${SERVER}otel_collector c`, 'cdk');
    expect(text).toContain("OTEL_TRACES_SAMPLER_ARG: '0.1'");
    expect(text).toContain('exporters: [awsxray]');
  });
});
