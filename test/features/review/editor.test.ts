import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { uriOfPath } from '../../../src/platform/files/uri.js';
import { CHANGE_ALERT, COMMITS, COMPARE, type CompareResult, type NamedCommit } from '../../../src/protocol/designs.js';
import { connect } from '../../hosts/language-server/client.js';
import { serverBundles } from '../../hosts/language-server/process.js';
import { GIT, has } from '../../support/platform.js';
import { git, repository, SHOP } from './repository.js';
import { independentRuns } from '../../support/independent-runs.js';

independentRuns();

const { server } = serverBundles();
const MAIN = `import "kinds.arch"\n${SHOP.replace('app_server', 'service')}view store { include: [db] }\n`;
const KINDS = 'kind service extends app_server { cost: $1000/mo }\n';

if (has(GIT)) {
  const { cwd, write, commit } = repository({ 'shop.arch': MAIN, 'kinds.arch': KINDS, 'old.arch': SHOP });
  const uriOf = (name: string): string => uriOfPath(path.join(cwd, name));
  const uri = uriOf('shop.arch');

  let client: Awaited<ReturnType<typeof connect>>;
  beforeAll(async () => {
    client = await connect(server, uriOfPath(cwd));
    await client.open(uri, MAIN);
  });
  afterAll(() => client.close());

  async function alertFor(text: string): Promise<string | null> {
    await client.change(uri, text);
    return client.ask<string | null>(CHANGE_ALERT, { uri });
  }

  test('the code lens reports unsaved changes that break an expectation or move the cost by more than 10 %', async () => {
    expect(await alertFor(MAIN.replaceAll('api', 'shop'))).toBeNull();
    expect(await alertFor(MAIN.replace('10ms', '15ms'))).toBe('breaks utilisation(api) < 40%');
    expect(await alertFor(MAIN.replace('10ms', '10ms  cost: $1050/mo'))).toBeNull();
    expect(await alertFor(MAIN.replace('10ms', '10ms  cost: $1500/mo'))).toMatch(/^cost \+\$500\/mo \(\+\d\d%\)$/);
    expect(await alertFor(MAIN.replace('10ms', '10ms  cost: $500/mo'))).toMatch(/^cost −\$500\/mo/);
  });

  test('a commit ends the report of the code lens', async () => {
    const slower = MAIN.replace('10ms', '15ms');
    write('shop.arch', slower);
    commit();
    expect(await alertFor(slower)).toBeNull();
    const commits = await client.ask<NamedCommit[]>(COMMITS, { uri });
    expect(commits.map(({ type, subject }) => `${type} ${subject}`)).toEqual([
      'last Change',
      'branch Change',
      'commit Change',
      'commit Change',
    ]);
  });

  test('a comparison marks the changed component, within the chosen view', async () => {
    const marks = async (base: object, view: string | null = null): Promise<unknown> => {
      const result = await client.ask<CompareResult>(COMPARE, { uri, base, view });
      return 'error' in result ? result.error : result.graph.nodes.map(({ id, mark }) => mark?.text ?? id);
    };
    expect(await marks({ commit: 'HEAD~1' })).toEqual(['visitors', 'time 10ms → 15ms', 'db']);
    expect(await marks({ commit: 'HEAD~1' }, 'store')).toEqual(['db']);
    expect(await marks({ file: uriOf('old.arch') })).toEqual(['visitors', 'time, cost', 'db']);
    expect(await marks({ file: uriOf('none.arch') })).toBe('none.arch does not exist.');
    expect(await marks({ commit: 'none' })).toBe('The commit cannot be read: the repository has no commit none.');
  });

  test(
    'a comparison uses formulas at once and simulates on request, until the next comparison cancels that',
    { tags: 'release' },
    async () => {
      const calm = 'users u { rate: 5/s }\napp_server s { time: 10ms }\nflow f { u -> s }\nexpect mean(f) < 30ms\n';
      write('calm.arch', calm);
      await client.change(uri, calm.replace('5/s', '5/s  shape: spike(to: 15x, at: 10s, lasts: 1s)'));
      const compare = (simulate?: true): Promise<CompareResult> =>
        client.ask<CompareResult>(COMPARE, { uri, base: { file: uriOf('calm.arch') }, view: null, simulate });
      const cancelled = compare(true);
      expect(await compare()).toMatchObject({ needsSimulation: true, review: { verdict: expect.stringContaining('is undecided') } });
      expect(await compare(true)).toMatchObject({ needsSimulation: false, review: { verdict: expect.not.stringContaining('undecided') } });
      expect(await cancelled).toEqual({ error: 'The comparison was cancelled.' });
      await client.change(uri, MAIN);
    },
  );

  test('a comparison names an import that the commit cannot give', async () => {
    write('kinds.arch', `version https://git-lfs.github.com/spec/v1\noid sha256:${'a'.repeat(64)}\nsize 9\n`);
    git(cwd, 'commit', '--quiet', '--all', '--message', 'Pointer');
    write('kinds.arch', KINDS);
    expect(await client.ask<CompareResult>(COMPARE, { uri, base: { commit: 'HEAD' }, view: null })).toEqual({
      error: expect.stringContaining('The commit cannot be read: kinds.arch is in Git LFS'),
    });
    expect(await alertFor(MAIN)).toBe('the old version could not be read');
    expect(await client.ask<CompareResult>(COMPARE, { uri, base: { commit: 'HEAD~2' }, view: null })).toHaveProperty('graph');
  });
}
