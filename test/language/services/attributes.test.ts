import { expect, test } from 'vitest';
import { loadArchitecture } from '../../../language/index.js';
import { accepted, labels } from './completion/offers.js';
import { editor } from './editor.js';
import { services } from '../reading.js';

const withEnv = (env: string): string => `cache sessions\napp_server api { env: { ${env} } }\napi -> sessions\n`;

test.each(['A: sessions.<|>', 'A: "x", B: "tcp://" + sessions.<|>'])('`%s` offers the attributes', async (env) => {
  expect(await labels(withEnv(env))).toEqual(['address', 'host', 'port', 'password', 'url', 'tls']);
});

test('a value offers the other components', async () => {
  expect(await accepted(withEnv('A: <|>'), 'sessions')).toBe(withEnv('A: sessions.address'));
});

test('a rename changes the references, and no text', async () => {
  const opened = await editor(withEnv('A: sess<|>ions.url + "/1", B: "sessions.url"'));
  expect(Object.values(opened.applyEdit(await opened.rename('redis')))).toEqual([
    'cache redis\napp_server api { env: { A: redis.url + "/1", B: "sessions.url" } }\napi -> redis\n',
  ]);
});

test.each([
  ['without sessions', { B: 'b' }],
  ['api { env: { C: sessions.host } }', { C: [{ component: 'sessions', attribute: 'host' }] }],
])('an environment with `%s` changes the references', async (change, env) => {
  const text = `${withEnv('A: sessions.url, B: "b"')}environment small { ${change} }`;
  const { architecture } = await loadArchitecture(services, { uri: 'file:///main.arch', text, variant: { environment: 'small' } });
  expect(architecture?.components.find(({ id }) => id === 'api')?.properties.env).toEqual(env);
});
