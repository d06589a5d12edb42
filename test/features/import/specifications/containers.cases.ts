import { describe, expect, test } from 'vitest';
import { parseEnv } from '../../../../src/features/import/containers/variables.js';
import { Budget } from '../../../../src/features/import/limits.js';
import { importFiles, type Files } from '../imported.js';

const callsIn = (files: Files, paths?: string[]): string[] =>
  importFiles(files, paths)
    .calls.map(({ from, to }) => `${from} -> ${to}`)
    .sort();
const proxyTo = (host: string): string => `location / { proxy_pass http://${host}:80; }`;
const SERVERS = 'services:\n  a: { image: x/a }\n  b: { image: x/b }\n';

describe('the specification of Compose', () => {
  test('the target identifies a mount', () => {
    const mount = (file: string): string => `  proxy: { image: nginx, volumes: ['./${file}:/etc/nginx/nginx.conf'] }`;
    const files = { 'compose.yaml': SERVERS + mount('a.conf'), 'compose.override.yaml': `services:\n${mount('b.conf')}` };
    expect(callsIn({ ...files, 'a.conf': proxyTo('a'), 'b.conf': proxyTo('b') })).toEqual(['proxy -> b']);
  });

  test('configs have a file or a content, also from another file of the project', () => {
    expect(
      callsIn({
        'compose.yaml': `${SERVERS}  proxy: { image: nginx, configs: [one, two] }\nconfigs: { one: { file: a.conf } }`,
        'compose.override.yaml': `services: { a: {} }\nconfigs: { two: { content: '${proxyTo('b')}' } }`,
        'a.conf': proxyTo('a'),
      }),
    ).toEqual(['proxy -> a', 'proxy -> b']);
  });

  test('an overlay unsets a variable, and both forms of depends_on merge', () => {
    expect(
      callsIn({
        'compose.yaml': `${SERVERS}  db: { image: postgres }\n  kv: { image: redis }\n  web: { image: x/w, depends_on: [db], environment: { A_URL: 'http://a' } }`,
        'compose.override.yaml': 'services: { web: { depends_on: { kv: {} }, environment: [A_URL] } }',
      }),
    ).toEqual(['web -> db', 'web -> kv']);
  });

  test('project_directory is the base of an included file, and an optional env file may be missing', () => {
    const { calls, leftOut } = importFiles(
      {
        'compose.yaml': `include: [{ path: sub/part.yaml, project_directory: . }]\n${SERVERS}`,
        'sub/part.yaml': 'services: { web: { image: x/w, env_file: [host.env, url.env, { path: none.env, required: false }] } }',
        'host.env': 'NAME=a',
        'url.env': 'A_URL=http://$NAME',
      },
      ['compose.yaml'],
    );
    expect([calls, leftOut]).toEqual([[{ from: 'web', to: 'a', async: false }], []]);
  });

  test.each([
    ['8080', '127.0.0.1:81:81', ['a']],
    ['8080', '81:81', ['b']],
    ['127.0.0.1:80:80', '[::1]:81:81', ['a', 'b']],
  ])('the entries with the ports %s and %s', (a, b, entries) => {
    const { text } = importFiles({
      'compose.yaml': `services: { a: { image: x/a, ports: ['${a}'] }, b: { image: x/b, ports: ['${b}'] } }`,
    });
    expect([...text.matchAll(/^ +clients -> (\w+)/gm)].map(([, name]) => name)).toEqual(entries);
  });

  test('env files have escapes, inherit names, and prefer outer variables', () => {
    const written = String.raw`A=own${'\n'}B="\"$A\"\t\$A"${'\n'}C='a\'b'${'\n'}D${'\n'}E`;
    const outer = new Map(Object.entries({ A: 'outer', D: 'd' }));
    expect(Object.fromEntries(parseEnv(written, outer, new Budget()))).toEqual({ A: 'own', B: '"outer"\t$A', C: "a'b", D: 'd' });
  });
});

describe('the specification of Kubernetes', () => {
  const object = (kind: string, name: string, rest: object, namespace = 'one'): object => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace },
    ...rest,
  });
  const template = (name: string, container: object = {}, pod: object = {}): object => ({
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: `x/${name}`, ...container }], ...pod } },
  });
  const server = (name: string, namespace?: string): object[] => [
    object('Deployment', name, { spec: template(name) }, namespace),
    object('Service', name, { spec: { selector: { app: name } } }, namespace),
  ];
  const cluster = (...items: object[]): Files => ({ 'all.json': { apiVersion: 'v1', kind: 'List', items } });
  const calling = (host: string): object => ({ env: [{ name: 'URL', value: `http://${host}` }] });

  test('a route belongs to the Gateway of its namespace, and a backend with the weight 0 gets nothing', () => {
    const routed = (name: string, namespace: string): object[] => [
      ...server(name, namespace),
      object('Gateway', 'gw', {}, namespace),
      object(
        'HTTPRoute',
        'r',
        { spec: { parentRefs: [{ name: 'gw' }], rules: [{ backendRefs: [{ name }, { name: 'c', weight: 0 }] }] } },
        namespace,
      ),
    ];
    expect(callsIn(cluster(...routed('a', 'one'), ...routed('b', 'two'), ...server('c')))).toEqual(['gw -> a', 'gw_gateway -> b']);
  });

  test('a suspended CronJob sends nothing', () => {
    const job = object('CronJob', 'job', {
      spec: { suspend: true, schedule: '* * * * *', jobTemplate: { spec: template('job', calling('a')) } },
    });
    const { calls, leftOut } = importFiles(cluster(...server('a'), job));
    expect([calls, leftOut]).toEqual([[], ['CronJob job: it is suspended']]);
  });

  test('native sidecars, projected volumes and configurations in Secrets are read', () => {
    const pod = {
      initContainers: [{ restartPolicy: 'Always', image: 'x/s', ...calling('a') }, calling('d')],
      volumes: [{ name: 'v', projected: { sources: [{ configMap: { name: 'm' } }, { secret: { name: 's' } }] } }],
    };
    expect(
      callsIn(
        cluster(
          ...['a', 'b', 'c', 'd'].flatMap((name) => server(name)),
          object('Deployment', 'web', { spec: template('web', { volumeMounts: [{ name: 'v' }] }, pod) }),
          object('ConfigMap', 'm', { data: { 'b.conf': proxyTo('b') } }),
          object('Secret', 's', { stringData: { 'c.conf': proxyTo('c'), password: 'd:80' } }),
        ),
      ),
    ).toEqual(['web -> a', 'web -> b', 'web -> c']);
  });

  test('braces in the text of an alert are data', () => {
    const alert = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: m }\ndata: { summary: "at {{ .Values.B }}" }';
    expect(importFiles({ ...cluster(...server('a')), 'alert.yaml': alert }, ['all.json', 'alert.yaml']).components).toHaveLength(1);
  });
});
