import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { contextOf } from '../../../src/features/checks/context.js';
import { checkArchitecture, checkUnsolved, RULES, SOLVED_RULES } from '../../../src/features/checks/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { sourcesOfStandard } from '../../../src/catalogue/contracts/rule-sources.js';
import { viewOf } from '../../../src/catalogue/contracts/view.js';
import { isKind, messageOf, type Architecture, type Finding } from '../../../src/model/index.js';
import { design, repaired } from '../../catalogue/kinds/design.js';
import { isConditionFinding } from '../../../src/features/checks/conditions/rule.js';
import { askedFindings } from './asked.js';
import { CASES } from './cases.js';
import { withOmissionConditions } from '../../../src/analysis/probe/guesses/omissions.js';

interface Checked {
  readonly architecture: Architecture;
  readonly findings: readonly Finding[];
}

/** Several tests look at each design, so that it is loaded, solved and checked once. */
const known = new Map<string, Checked>();
afterAll(() => known.clear());

async function checked(text: string): Promise<Checked> {
  const before = known.get(text);
  if (before) return before;
  const architecture = await design(text);
  const result = {
    architecture,
    findings: checkArchitecture(architecture, withOmissionConditions(architecture, solveArchitecture(architecture))),
  };
  known.set(text, result);
  return result;
}

const findings = async (text: string): Promise<readonly Finding[]> => (await checked(text)).findings;

/** Two released messages start with these words. */
const RELEASED_LOWER_CASE = ['if', 'after'];

describe.each(CASES)('%s: %s', (code, _, wrong, right, isRepaired) => {
  const reported = isConditionFinding({ code }) ? askedFindings : findings;
  const codes = async (text: string): Promise<readonly string[]> => (await reported(text)).map((each) => each.code);

  test('reports the faulty design', async () => {
    const found = (await reported(wrong)).find((finding) => finding.code === code);
    expect(found, `found are ${(await codes(wrong)).join(', ')}`).toBeDefined();
    expect(found?.message).toMatch(/\w+ \w+/);
    expect(found?.message).not.toMatch(/undefined|NaN|null|\[object/);
    expect(found?.source.file).toBe('file:///design.arch');
  });

  test('starts its messages with a capital letter, or with a word of the design', async () => {
    const words = new Set([...(wrong.match(/\w+/g) ?? []), 'default', ...RELEASED_LOWER_CASE]);
    const messages = (await reported(wrong)).flatMap(({ message, related = [] }) => [message, ...related.map((each) => each.message)]);
    expect(messages.filter((message) => /^[a-z]/.test(message) && !words.has(/^\w+/.exec(message)?.[0] ?? ''))).toEqual([]);
  });

  test('accepts the correct design', async () => {
    expect(await codes(right)).not.toContain(code);
  });

  if (isRepaired) {
    test('the first fix gives the correct design', async () => {
      expect(await repaired(wrong, (all) => all.find((finding) => finding.code === code)?.fixes[0])).toBe(right);
    });
  }
});

test('every rule has a case in test/features/checks, and `fixable` when the case has a fix', () => {
  const proved = new Set(CASES.map(([code]) => code));
  expect(RULES.map(({ code }) => code).filter((code) => !proved.has(code))).toEqual([]);
  const repairable = new Set(CASES.filter(([, , , , isRepaired]) => isRepaired).map(([code]) => code));
  for (const { code, fixable } of RULES) if (repairable.has(code)) expect(fixable, code).toBe(true);
});

test('advice on the text to write is in `advised`, and never in the problem', async () => {
  const all: Finding[] = [];
  for (const [, , wrong] of CASES) all.push(...(await findings(wrong)));
  const advising = all.filter(({ message, advised }) => /[;:] (?:write|set|add|use|give) [^;`]*`/.test(advised?.problem ?? message));
  expect(advising.map(({ code, message }) => `${code}: ${message}`)).toEqual([]);
  expect(all.filter(({ message, advised }) => advised && !message.includes(messageOf(advised)))).toEqual([]);
  expect(all.find(({ code }) => code === 'cache/no-source')?.advised?.advice).toBe('add `on miss -> …: read`');
});

test('a fix names a component that it changes, and one that takes a fact for granted is not that of a safe rule', async () => {
  const wrongly: string[] = [];
  for (const [, , wrong] of CASES)
    for (const { code, fixes } of await findings(wrong)) {
      if (fixes[0]?.title.includes(', if ') && RULES.some((rule) => rule.code === code && rule.safe)) wrongly.push(code);
      for (const { title, changes } of fixes) {
        const ids = changes.flatMap((change) => ('component' in change ? change.component : []));
        if (ids.length > 0 && !ids.some((id) => title.split(/[ ,]/).includes(id))) wrongly.push(title);
      }
    }
  expect(wrongly).toEqual([]);
});

test('codes are unique, and every rule has a title and a description', () => {
  expect(new Set(RULES.map(({ code }) => code)).size).toBe(RULES.length);
  for (const { code, title, doc } of RULES) {
    expect(code).toMatch(/^[a-z]+\/[a-z0-9-]+$/);
    expect(title, code).toMatch(/^[A-Z].*[^.]$/);
    expect(doc.length, code).toBeGreaterThan(60);
  }
});

test('a finding in a part of a kind is reported once for all components of the kind', async () => {
  const text = 'kind shop extends placed { cache values  app_server s  s -> values } shop a shop b shop c { cache own }';
  expect((await findings(text)).filter(({ code }) => code === 'cache/no-ttl').map(({ message }) => message)).toEqual([
    'values has neither a TTL nor invalidation: its values never expire',
    'own has neither a TTL nor invalidation: its values never expire',
  ]);
});

test('a message does not capitalise a flow name that is also a common first word', async () => {
  const text = 'users u { rate: 1/s } app_server s app_server t flow a { u -> s -> t { retries: 2 } }';
  const [found] = (await findings(text)).filter(({ code }) => code === 'flows/retries-without-backoff');
  expect(found?.message).toMatch(/^a: s retries t /);
});

test('`standard` names items of published lists, and every security rule has one', () => {
  const item =
    /^(?:OWASP (?:API Security )?Top 10:\d{4} (?:A|API)\d+ \(.+\)|AWS Well-Architected (?:SEC|REL|OPS)\d\d(?:-BP\d\d)?(?: \(.+\))?|CIS AWS Foundations Benchmark [\d.]+ [\d.]+(?: \(.+\))?|CWE-\d+ \(.+\)|GDPR Article \d+ \(.+\))$/;
  for (const { code, standard } of RULES) for (const each of standard?.split('; ') ?? []) expect(each, code).toMatch(item);
  const secure = /^(?:public|trust|identity)\/|unencrypted|no-rate-limit|no-validation|\/public$|personal|exposed|private-content/;
  expect(RULES.filter(({ code, standard }) => secure.test(code) && standard === null).map(({ code }) => code)).toEqual([]);
});

describe('the sources of rules', () => {
  test('every rule has a source with a text, and an address or a year of publication', () => {
    expect(RULES.filter(({ sources }) => sources.length === 0).map(({ code }) => code)).toEqual([]);
    for (const { code, sources } of RULES) {
      expect(new Set(sources.map(({ text }) => text)).size, code).toBe(sources.length);
      for (const { text, url } of sources) {
        expect(text, code).toMatch(/^\S.{9,}[^.\s]$/);
        // A link to the manual must include a heading.
        if (url !== undefined) expect(url, code).toMatch(/^(?:https?:\/\/[^\s()]+|[a-z]+\/[a-z]+\.md#[a-z_-]+)$/);
        // Only printed sources and formulas have no address.
        else expect(text, code).toMatch(/(?:19|20)\d\d, |=/);
      }
    }
  });

  test('an item of a published list has its own address', () => {
    const addresses = new Map(
      RULES.flatMap(({ standard }) => (standard === null ? [] : sourcesOfStandard(standard))).map(({ text, url }) => [text, url]),
    );
    expect([...addresses].filter(([, url]) => url === undefined)).toEqual([]);
    expect(addresses.get('OWASP Top 10:2025 A04 (Cryptographic Failures)')).toBe(
      'https://owasp.org/Top10/2025/A04_2025-Cryptographic_Failures/',
    );
    expect(addresses.get('OWASP API Security Top 10:2023 API2 (Broken Authentication)')).toBe(
      'https://owasp.org/API-Security/editions/2023/en/0xa2-broken-authentication/',
    );
  });

  test('a source in the manual defines the property that the rule names', () => {
    for (const { code, sources } of RULES) {
      for (const { text, url = '' } of sources) {
        const [page = '', heading = ''] = url.split('#');
        const names = [...text.matchAll(/`(\w+)`/g)].map(([, name = '']) => name);
        if (!page.startsWith('kinds/')) continue;
        const section = readFileSync(`docs/${page}`, 'utf8').split(`\n## ${heading}\n`)[1]?.split('\n## ')[0] ?? '';
        expect(names.length, code).toBeGreaterThan(0);
        for (const name of names) if (name !== heading) expect(section, `${code}: ${name}`).toContain(`| \`${name}\` |`);
      }
    }
  });
});

describe('rules that run before the design is solved', () => {
  const texts = CASES.flatMap(([, , wrong, right]) => [wrong, right]);

  test('read neither solver results nor the compiled network', async () => {
    const asked = new Set<string>();
    for (const text of texts) {
      // A copy has none of the values that the solved rules have memoised.
      const architecture = { ...(await checked(text)).architecture };
      const unsolved = contextOf(architecture, null);
      for (const { code, on, solved, check } of RULES) {
        if (solved) continue;
        const context = new Proxy(unsolved, {
          get: (target, name) => {
            if (FIGURES.includes(String(name))) asked.add(code);
            return Reflect.get(target, name) as unknown;
          },
        });
        if (on === null) check(null, context, () => undefined);
        else for (const component of architecture.components) if (isKind(component, on)) check(viewOf(component), context, () => undefined);
      }
    }
    expect([...asked]).toEqual([]);
  });

  test('report the same findings as after solving', async () => {
    // The solved capacity can lower the proposed limit per client, or withdraw it.
    const withoutLimit = <T extends { readonly code: string }>(each: T): T =>
      each.code.endsWith('/no-rate-limit') ? { ...each, fixes: [] } : each;
    for (const text of texts) {
      const { architecture, findings: whole } = await checked(text);
      expect(checkUnsolved(architecture).map(withoutLimit), text).toEqual(
        whole.filter(({ code }) => !SOLVED_RULES.has(code)).map(withoutLimit),
      );
    }
  });
});

const FIGURES: readonly string[] = ['results', 'compiled', 'demanded', 'demandedWithout', 'needs', 'hitRatio', 'resourceUses'];
