import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkPublisher } from '../../.config/scripts/release/publisher.mjs';

/** The body or the status of the answer for each path. */
type Answers = Readonly<Record<string, object | number>>;

/** Runs the check with the real npm, which knows only a registry on loopback. */
async function check(name: string, answers: Answers): Promise<string> {
  const all: Answers = { '/-/whoami': { username: 'ann' }, ...answers };
  const server = createServer(({ url = '' }, response) => {
    const answer = all[url] ?? 404;
    response.writeHead(typeof answer === 'number' ? answer : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify(typeof answer === 'number' ? {} : answer));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = `//127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const home = mkdtempSync(path.join(os.tmpdir(), 'publisher-'));
  writeFileSync(path.join(home, 'user'), `${address}:_authToken=test\nfetch-retries=0\nupdate-notifier=false\n`);
  return checkPublisher(name, '1.0.0', {
    ...Object.fromEntries(Object.entries(process.env).filter(([key]) => !/^npm_/i.test(key))),
    npm_config_registry: `http:${address}`,
    npm_config_noproxy: '127.0.0.1',
    npm_config_userconfig: path.join(home, 'user'),
    npm_config_globalconfig: path.join(home, 'global'),
    npm_config_cache: home,
  });
}

function published(owner: string, version: string): Answers {
  const maintainers = [{ name: owner, email: 'owner@example.com' }];
  return { '/tool': { name: 'tool', maintainers, 'dist-tags': { latest: version }, versions: { [version]: { name: 'tool', version } } } };
}

test.each<[string, string, Answers]>([
  ['a free name', 'tool', {}],
  ['an own package', 'tool', published('ann', '0.9.0')],
  ['the own scope', '@ann/tool', {}],
  ['an own organisation', '@team/tool', { '/-/org/team/user': { ann: 'developer' } }],
])('the release accepts %s', async (_, name, answers) => {
  expect(await check(name, answers)).toBe('ann');
});

test.each<[string, string, Answers]>([
  ['it belongs to anna', 'tool', published('anna', '0.9.0')],
  ['tool 1.0.0 is already published', 'tool', published('ann', '1.0.0')],
  ['does not confirm a membership of @team', '@team/tool', { '/-/org/team/user': { bob: 'owner' } }],
  ['cannot identify the publisher (E401)', 'tool', { '/-/whoami': 401 }],
  ['cannot read the owners of tool (E503)', 'tool', { '/tool': 503 }],
  ['is not a package name', 'My Tool', {}],
])('the release stops: %s', async (message, name, answers) => {
  await expect(check(name, answers)).rejects.toThrow(message);
});
