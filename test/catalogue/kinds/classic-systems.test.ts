import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { EXAMPLE_TEMPLATES } from '../../../src/platform/files/templates.js';
import { CLASSIC_SYSTEMS, exampleText } from '../../support/examples.js';
import { design } from './design.js';
import { sampled } from '../../support/sample.js';

/** Enough for the fluid model, and too few for a full run of a large load. */
const EVENTS = 8_000_000;

/** The experiment of each comment: the written text, its replacement, the metric that then fails, and its value by the comment. */
const EXPERIMENTS = [
  ['ad_clicks', 'checkpoint_interval: 30s', 'checkpoint_interval: 5m', 'recovery_time', 7 * 60],
  ['chat', 'replicas: 18', 'replicas: 12', 'availability', 0.9],
  ['metrics', 'threads: 4', 'threads: 2', 'lag_time', 75],
  ['news_feed', 'partitions: 96', 'partitions: 36', 'lag_time', 30],
  ['notifications', 'threads: 50', 'threads: 10', 'lag_time', 45],
  ['shortener', 'on failure -> links: read { timeout: 1s }', '', 'availability', 0.95],
] as const;

async function scenarioVerdicts(text: string) {
  const architecture = await design(text);
  return verdictsOf(architecture, { simulate: 'undecided', scenario: architecture.scenarios[0].name, events: EVENTS }).expectations;
}

test('each classic system has an experiment', () => {
  expect(EXPERIMENTS.map(([name]) => `${name}.arch`)).toEqual(CLASSIC_SYSTEMS);
});

describe.each(EXPERIMENTS)('%s', (name) => {
  const text = exampleText(`${name}.arch`);

  test('is a template that meets its expectations in the solver', async () => {
    expect(EXAMPLE_TEMPLATES.map((each) => each.name)).toContain(name);
    const { expectations } = solveArchitecture(await design(text));
    expect(expectations).not.toEqual([]);
    expect(expectations.filter((each) => each.passed !== true)).toEqual([]);
  });
});

describe.each(sampled('classic systems', EXPERIMENTS, 1, ([name]) => name))('%s', (name, written, tried, metric, told) => {
  const text = exampleText(`${name}.arch`);

  test('survives its fault', { tags: 'release' }, async () => {
    const verdicts = await scenarioVerdicts(text);
    expect(verdicts.map((each) => each.metric)).toContain(metric);
    expect(verdicts.filter(({ passed }) => passed !== true)).toEqual([]);
  });

  test('fails after the experiment of its comment, and only in the scenario', { tags: 'release' }, async () => {
    expect(tried || written).toContain(/^\/\/ Try: `(.+?)`/m.exec(text)?.[1]);
    const parts = text.split(written);
    expect(parts).toHaveLength(2);
    const changed = parts.join(tried);
    expect(solveArchitecture(await design(changed)).expectations.filter(({ passed }) => passed !== true)).toEqual([]);

    const verdicts = await scenarioVerdicts(changed);
    expect(verdicts.filter(({ passed }) => passed === null)).toEqual([]);
    const value = verdicts.find((each) => each.metric === metric && !each.passed)?.value ?? NaN;
    const ratio = metric === 'availability' ? (1 - value) / (1 - told) : value / told;
    expect(Math.abs(ratio - 1), `${metric} is ${value}`).toBeLessThan(0.25);
  });
});
