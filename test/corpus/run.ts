// `npm run corpus`. README.md has the options.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { nearest } from '../../src/base/nearest.js';
import { seededSample } from '../support/sample.js';
import { runCommand, storingRunner } from './command.js';
import { corpusDesign, corpusNames } from './designs.js';
import { GENERATORS } from './generators/index.js';
import { withRunOptions } from './generators/run-options.js';
import { knownMisses } from './known-misses.js';
import { firstFixSuite, PROMISES } from './promises.js';
import { questionedDesigns, questionSuite } from './questions.js';
import { runSuites } from './runner.js';
import { answerSuites } from './suites.js';
import { requireValidAnswers } from './valid-answers.js';

const program = new Command('npm run corpus --')
  .argument('[files...]', 'designs outside the corpus, for all cases of the generators')
  .option('--suites <names>', 'only these suites, separated by commas')
  .option('--sets <names>', 'only these folders of designs')
  .option('--designs <names>', 'only these designs, each as SET/NAME')
  .option('--sample <count>', 'only this many designs, chosen by a hash of their names')
  .option('--unlisted', 'also run designs without a heading in the list of a suite')
  .option('--details', 'also print the known misses')
  .option('--results <folder>', 'store the output of each command or generated case, and use it again')
  .option('--cases <text>', 'only the generated cases whose names contain this text')
  .option('--all-cases', 'all cases of the generators, and not their choice')
  .option('--solved', 'count the questions without scenarios and simulations')
  .option('--print', 'print the design of each generated miss')
  .parse();
const options =
  program.opts<
    Partial<
      Record<'suites' | 'sets' | 'designs' | 'sample' | 'results' | 'cases', string> &
        Record<'unlisted' | 'details' | 'allCases' | 'print' | 'solved', true>
    >
  >();

function chosen<T>(option: 'suites' | 'sets' | 'designs', all: readonly T[], nameOf: (each: T) => string): readonly T[] {
  const names = options[option]?.split(',');
  if (!names) return all;
  const valid = new Set(all.map(nameOf));
  const unknown = names.find((name) => !valid.has(name));
  if (unknown !== undefined) {
    const choices =
      option === 'designs' ? (nearest(unknown, valid) ?? 'a file of test/corpus/designs, as SET/NAME') : [...valid].join(', ');
    program.error(`--${option} has no ${unknown}; choose ${choices}`);
  }
  return all.filter((each) => names.includes(nameOf(each)));
}

const hasFiles = program.args.length > 0;

async function readDesigns() {
  if (hasFiles) return program.args.map((name) => ({ name, file: path.resolve(name), text: readFileSync(name, 'utf8'), answers: [] }));
  const ofSets = chosen('sets', corpusNames(), (name) => name.split('/')[0]);
  const count = Number(options.sample ?? Infinity);
  if (!(count >= 1)) program.error('--sample needs a number of designs, such as 60');
  const read = seededSample('corpus', chosen('designs', ofSets, String), count, String).map(corpusDesign);
  for (const each of read) await requireValidAnswers(each);
  return read;
}

const designs = await readDesigns().catch((error: unknown) => program.error((error as Error).message));
const generators = GENERATORS.map((each) =>
  withRunOptions(each, { ...options, isWhole: options.allCases ?? hasFiles, print: options.print && console.log }),
);
const command = options.results ? storingRunner(options.results) : runCommand;
const questions = questionSuite(command, options.solved ? 'solved' : 'all');
const laws = [questions, PROMISES, firstFixSuite(command)];
const written = hasFiles || options.cases ? [] : [...answerSuites(command), ...laws];
const suites = chosen('suites', [...written, ...generators], ({ name }) => name);
const runs = suites.map((suite) => {
  const known = laws.includes(suite) ? questionedDesigns() : knownMisses(suite.name);
  return { suite, known, designs: designs.filter(({ name }) => hasFiles || options.unlisted || known.has(name)) };
});
process.exitCode = await runSuites(runs, console.log, options.details);
