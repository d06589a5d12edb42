// Renaming changes only names. Each design runs twice: with words of the product's own messages as names, and with meaningless twins of them.
import { expect, test } from 'vitest';
import { design } from '../../features/export/design.js';
import { alone, propertiesOf, valuesFor } from '../../features/export/every.js';
import { workspace } from './run.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { completed } from '../../../src/base/index.js';
import { designOf } from '../../../src/features/review/design.js';
import { draftOf, EXPORT_TARGETS } from '../../../src/features/export/index.js';
import { explainedValues, withDifferences } from '../../../src/features/export/judgement/differences/index.js';
import { furtherNotes, rankedDifferences } from '../../../src/features/export/judgement/differences/ranking.js';
import { unusedValues } from '../../../src/features/export/judgement/differences/unused-values.js';
import { sampled } from '../../support/sample.js';

const SEED = Number(process.env.SPANDREL_NAMES_SEED ?? 1);
const { catalogue } = await design('users u { rate: 1/s }');

const WORDS = `budget timeout error errors replicas retries checkpoints overloaded warning expectation events requests limit machine
  total unknown latency exported capacity million encryption retention instance partitions consumers standby fails holds`.split(/\s+/);
const DESIGNS = [0, 1, 2, 3];

/** A word of the same length and nearly the same place in the alphabet, which no message has. */
const twinOf = (word: string): string => `${word.slice(0, -2)}qz`;

function shuffled<T>(all: readonly T[], seed: number): T[] {
  let state = SEED * 7919 + seed;
  const keyed = all.map((each) => ({ each, key: (state = (state * 48_271) % 2_147_483_647) }));
  return keyed.sort((a, b) => a.key - b.key).map(({ each }) => each);
}

/** The findings, the verdicts and the notes of each export of a design, and its comparison with a better one, with the exit code. */
async function outputsOf(text: string): Promise<string> {
  const { architecture, results, findings } = designOf(await design(text));
  const { spandrel } = workspace({ 'old.arch': text.replace('replicas: 2', 'replicas: 3').replace('< 1ms', '< 1s'), 'new.arch': text });
  const { exit, out, err } = await spandrel('diff old.arch new.arch --no-simulate --fail-on worse');
  const exports = EXPORT_TARGETS.map((target) => {
    const draft = draftOf(architecture, target, null);
    // Trials of other values are costly. Without them, every value that no note explains counts as unused.
    const isSearched = target === 'k6' || target === 'monitoring';
    const values = isSearched
      ? completed(unusedValues(architecture, target, () => '', explainedValues(draft)))
      : { unused: [], untried: 0 };
    const exported = withDifferences(architecture, draft, { judged: null, values });
    return [rankedDifferences(exported), furtherNotes(exported)];
  });
  return `${JSON.stringify([findings, results.expectations, exports], null, 1)}\n${out}${err}exit ${exit}`;
}

/** Replaces each name by its word, and by the twin of its word. Returns the outputs with the words. */
async function expectSameOutputs(text: string, names: ReadonlyMap<string, string>): Promise<string> {
  const outputs = (spell: (word: string) => string): Promise<string> =>
    outputsOf(text.replace(/\w+/g, (each) => (names.has(each) ? spell(names.get(each)!) : each)));
  // Exports also write a name in capitals and with hyphens.
  const spellings = (word: string): string[] => [
    word,
    word.toUpperCase(),
    word.replaceAll('_', '-'),
    word[0]!.toUpperCase() + word.slice(1),
  ];
  const pairs = [...names.values()].flatMap((word) => spellings(twinOf(word)).map((twin, at) => [twin, spellings(word)[at]!] as const));
  const withWords = (text: string): string => pairs.reduce((all, [twin, word]) => all.replaceAll(twin, word), text);
  const actual = await outputs((word) => word);
  expect(actual).toBe(withWords(await outputs(twinOf)));
  return actual;
}

const NAMES = 'program entry hand people walk rehearsal home content bucket letters known sparks alarms hotter'.split(' ');
/** The place of a component is given, and its documentation needs files. */
const FIXED = new Set(['provider', 'in', 'machines', 'icon', 'links']);
const PROPERTIES_PER_KIND = 4;
const KINDS = shuffled([...propertiesOf(catalogue).keys()], 0);

// The designs share out the kinds of the library.
test.each(sampled('renamed designs', DESIGNS, 1))(
  'the generated design %i has the same outputs with other names',
  { tags: 'release' },
  async (turn) => {
    const parts = KINDS.filter((_, at) => at % DESIGNS.length === turn).map((kind, at) => {
      const values = shuffled(valuesFor(catalogue, kind), at)
        .filter(([name]) => !FIXED.has(name))
        .slice(0, PROPERTIES_PER_KIND);
      const body = values.map(([name, texts]) => `${name}: ${shuffled(texts, at)[0]}`).join('  ');
      const text = alone(catalogue, kind, [body])
        .replace(`\n${body} }`, () => ` ${body} }`)
        .replace('flow walk', '\nflow walk');
      const lines = text.replace(/\b(?:f_)?it\b/g, (name) => name + at).split('\n');
      return { lines, names: [`it${at}`, `f_it${at}`], properties: values.map(([name]) => name) };
    });
    const text = `${[...new Set(parts.flatMap(({ lines }) => lines))].join('\n')}
    expect p99(walk) < 1ms
    scenario rehearsal { duration: 20s  at 5s: fail program for 5s  expect errors(walk) < 1% }`;
    // A message is most likely to confuse a name with a property of the design.
    const properties = parts.flatMap((each) => each.properties).filter((name) => name.length > 'metrics'.length);
    const words = shuffled([...new Map([...WORDS, ...properties].map((word) => [twinOf(word), word])).values()], turn);
    const names = new Map([...NAMES, ...parts.flatMap((each) => each.names)].map((name, at) => [name, words[at] ?? `${name}_budget`]));
    expect(await expectSameOutputs(text, names)).toMatch(/exit 2$/);
  },
);

test('a note that names a component does not hide the setting of that name', async () => {
  const text = `users people { rate: 5/s }  api_gateway door { scaling: { min: 2 } }  cache hot  function run
    flow walk { people -> door -> run  door -> hot: read }`;
  const exported = await expectSameOutputs(text, new Map([['hot', 'scaling']]));
  expect(exported).toContain('It has no route to `scaling`');
  expect(exported).toContain('door: `scaling` is up to API Gateway.');
});

test('a queue with "budget" in its name does not make the search for weaknesses incomplete', async () => {
  const text = (time: string): string => `users buyers { rate: 5/s }
    app_server api { replicas: 2  time: ${time} }
    message_queue budget_events { engine: rabbitmq  delivery: at_most_once }
    worker tally { time: 5ms }
    app_server stats { time: 1ms }
    flow browse {
      buyers -> api -> budget_events: publish
      budget_events ~> tally -> stats { errors: 1% }
    }`;
  const { spandrel } = workspace({ 'old.arch': text('5ms'), 'new.arch': text('4ms') });
  const { exit, out } = await withoutThreads(() => spandrel('diff old.arch new.arch --simulate --fail-on worse --format json'));
  expect(out).toContain('budget_events is not healthy without a fault');
  expect(exit).toBe(0);
});
