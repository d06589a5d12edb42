import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sampled } from '../../support/sample.js';
import { judge, readChanges, type Change } from './changes.js';

const FOLDER = new URL('changes/', import.meta.url);

/** Small forms of the examples whose load limit takes many seconds. They have the lines that the risky changes edit. */
const SMALL_FORMS: Readonly<Record<string, string>> = {
  'serverless.arch': `users readers { rate: 5/s  clients: 1000 }
identity_provider accounts { mfa: on  rate_limit: 5/min per client }
api_gateway door {
  authentication: oidc
  identity_provider: accounts
  unauthenticated: 1%
  rate_limit: 20/s per client
}
app_server api { replicas: 2  time: 10ms }
flow look { share: 90%  readers -> door -> api }
flow enter { share: 10%  readers -> accounts: login }
`,
};

async function expectRight(change: Change, text?: string): Promise<void> {
  const { isRight, lines } = await judge(change, text);
  expect(isRight, `${change.why}\n${lines.join('\n')}`).toBe(true);
}

describe.each(readdirSync(FOLDER).filter((name) => name.endsWith('.json')))('the comment on the model-labelled changes of %s', (file) => {
  const changes = readChanges(new URL(file, FOLDER));
  const risky = changes.filter(({ risk }) => risk !== undefined);
  const others = changes.filter(({ risk }) => risk === undefined);
  for (const change of [...risky, ...sampled(`changes of ${file}`, others, 1, ({ name }) => name)]) {
    const small = change.risk && SMALL_FORMS[change.example];
    it(`is right for: ${change.name}`, { tags: small ? 'release' : [] }, () => expectRight(change));
    if (small) it(`is right in a small design for: ${change.name}`, () => expectRight(change, small));
  }
});
