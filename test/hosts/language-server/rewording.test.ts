import { expect, test } from 'vitest';
import { analyse, type Analysis } from '../../../src/hosts/language-server/designs/analysis.js';
import { LastAnalysis } from '../../../src/hosts/language-server/designs/rewording.js';
import { RULES } from '../../../src/features/checks/index.js';
import { isKind, type Architecture } from '../../../src/model/index.js';
import { read } from '../../language/reading.js';
import { exampleText } from '../../support/examples.js';

const TEXT = `// A remark
region r "us-east-1" {
}
users u { rate: 10/s  from: { europe: 100% } }
load_balancer entry "Entry" {
  in: r
}
web_server web "Pages" {
  in: r  rate_limit: 50/s
}
cache c "Cache" { in: r  ttl: 7d }
flow f "Browse" {
  u -> entry -> web -> c
}
expect p99(f) < 1s
`;

const design = async (text: string): Promise<Architecture> => (await read(text)).architecture ?? expect.fail('The text has errors');
const analysisOf = (architecture: Architecture): Analysis => analyse(architecture, (message) => expect.fail(message));

test.each([
  ['A remark', 'Another remark', true],
  ['"Pages"', '"All pages"', true],
  ['"Browse"', '"Look around"', true],
  ['"Pages"', '"nginx"', false],
  ['"Entry"', '"HAProxy"', false],
  ['us-east-1', 'eu-west-1', false],
  ['"Cache"', '"A title that moves the properties"', false],
  ['A remark', 'A remark\n', false],
  ['A remark', 'arch-ignore cache/no-ttl: intended', false],
  ['10/s', '90/s', false],
  ['< 1s', '> 1s', false],
])('after %j becomes %j, the analysis is right; it is reused: %s', async (from, to, isReused) => {
  const [before, after] = [await design(TEXT), await design(TEXT.replace(from, to))];
  const last = new LastAnalysis<Analysis>();
  const first = last.of(before, () => analysisOf(before));
  const second = last.of(after, () => analysisOf(after));
  expect(second === first).toBe(isReused);
  expect(second).toEqual(analysisOf(after));
});

test('a cancelled analysis is not reused', async () => {
  const architecture = await design(TEXT);
  const last = new LastAnalysis<string | null>();
  last.of(architecture, () => null);
  expect(last.of(architecture, () => 'complete')).toBe('complete');
});

test.each(['shop', 'data', 'edge', 'messaging', 'observability', 'recovery', 'serverless'])(
  'in %s.arch, only the rules that declare it depend on a title',
  async (name) => {
    const written = await design(exampleText(`${name}.arch`));
    const retitle = <T>(part: T): T => ({ ...part, title: 'nginx redis kafka postgres' });
    const retitled: Architecture = {
      ...retitle(written),
      components: written.components.map((each) => (isKind(each, 'region') || isKind(each, 'dns') ? each : retitle(each))),
      flows: written.flows.map(retitle),
      scenarios: written.scenarios.map(retitle),
    };
    const readers = RULES.filter(({ readsTitle }) => readsTitle).map(({ code }) => code);
    const others = ({ results, findings }: Analysis): Analysis => ({
      results,
      findings: findings.filter(({ code }) => !readers.includes(code)),
    });
    expect(others(analysisOf(retitled))).toEqual(others(analysisOf(written)));
  },
);
