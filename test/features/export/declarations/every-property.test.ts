// Writes each property of each kind into a small design. The files of each target must agree with the declaration of the kind.
import { writeFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { isExhaustive, sampled } from '../../../support/sample.js';
import { example } from '../design.js';
import { Trials, type Outcome, type TriedTarget } from './trials.js';

const { catalogue } = await example('first.arch');

/** Terraform and the CDK print the same plan, and `parity.test.ts` compares them. The CDK takes a third of the time. */
const TARGETS: readonly TriedTarget[] = [isExhaustive ? 'terraform' : 'cdk', 'kubernetes', 'compose'];

const KINDS = catalogue.kinds.filter(({ abstract, lineage }) => !abstract && lineage.includes('component'));

const CASES = KINDS.flatMap((kind) => {
  const engines = kind.properties.find(({ name }) => name === 'engine')?.type.split(' | ') ?? [null];
  return engines.map((engine, index) => ({ name: [kind.name, engine ?? []].flat().join(' '), kind, engine, isFirst: index === 0 }));
});

/** The engine cannot change what becomes of the properties that every component has. */
const ABOUT = new Set(catalogue.kinds.find(({ name }) => name === 'component')?.properties.map(({ name }) => name));

const outcomes: (Outcome & { readonly target: TriedTarget; readonly name: string })[] = [];

async function expectAgreement({ name, kind, engine }: (typeof CASES)[number], properties: readonly string[]): Promise<void> {
  const trials = new Trials(catalogue, kind, engine);
  const faults: string[] = [];
  const untried: string[] = [];
  for (const property of properties)
    for (const target of TARGETS) {
      const outcome = await trials.try(property, target);
      if (outcome) outcomes.push({ ...outcome, target, name });
      else untried.push(property);
      faults.push(...(outcome?.faults ?? []).map((fault) => `${target}: ${fault}`));
    }
  // The runner prints failures with the same message only once.
  expect(faults, name).toEqual([]);
  // The language rejects a host for a stream processor, and for a service without brokers.
  expect(untried.filter((property) => property !== 'runs_in')).toEqual([]);
}

describe('the export support of', () => {
  const further = CASES.filter(({ isFirst }) => !isFirst);
  for (const each of [...CASES.filter(({ isFirst }) => isFirst), ...sampled('further engines', further, 6)]) {
    const all = each.kind.properties.map(({ name }) => name).filter((name) => each.isFirst || !(ABOUT.has(name) || name === 'engine'));
    const sample = sampled(`properties of ${each.name}`, all, 2);
    const rest = all.filter((name) => !sample.includes(name));
    test(`${each.name} agrees with the files`, () => expectAgreement(each, sample));
    if (rest.length > 0)
      test(`${each.name} agrees with the files in its other properties`, { tags: 'release' }, () => expectAgreement(each, rest));
  }
});

// With SPANDREL_OUTCOMES=FILE, the file gets a line for each trial.
afterAll(() => {
  const file = process.env.SPANDREL_OUTCOMES;
  if (file)
    writeFileSync(file, outcomes.map(({ target, name, property, result }) => `${[target, name, property, result].join('\t')}\n`).join(''));
});
