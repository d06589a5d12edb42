import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulateArchitecture, solveArchitecture } from '../../../src/analysis/index.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { FIRST_DESIGN } from '../../../src/hosts/vscode/start/first-design.js';
import { design } from '../../catalogue/kinds/design.js';

async function outcomeOf(text: string) {
  const architecture = await design(text);
  const solved = solveArchitecture(architecture);
  const problems = checkArchitecture(architecture, solved).filter(({ severity }) => severity === 'error' || severity === 'warning');
  const survives = (): boolean | null | undefined =>
    simulateArchitecture(architecture, { scenario: 'server_lost', seed: 1, replications: 6 }).expectations[0]?.passed;
  return { architecture, problems, holds: solved.expectations[0]?.passed, survives };
}

test('each step in the comments of a new architecture has the effect that it announces', async () => {
  expect(await outcomeOf(FIRST_DESIGN)).toMatchObject({ problems: [], holds: true });

  const overloaded = FIRST_DESIGN.replace('rate: 80/s', 'rate: 250/s');
  const { problems, holds } = await outcomeOf(overloaded);
  expect(holds).toBe(false);
  expect(problems.find(({ code }) => code === 'load/overload')?.fixes[0]?.title).toBe('Set `replicas: 5` on web');

  const enlarged = overloaded.replace('replicas: 2', 'replicas: 5');
  const fixed = await outcomeOf(enlarged);
  expect(fixed).toMatchObject({ problems: [], holds: true });
  expect(fixed.survives()).toBe(false);

  const final = await outcomeOf(enlarged.replace('interval: 10s', 'interval: 5s'));
  expect(final.problems).toEqual([]);
  expect(final.survives()).toBe(true);
  expect(exportArchitecture(final.architecture, 'terraform', null).files.map(({ path }) => path)).toContain('modules/service/main.tf');
});

test('the pictures of the walkthrough have the prices of the design', async () => {
  const costWith = async (replicas: number): Promise<number> => {
    const text = FIRST_DESIGN.replace('rate: 80/s', 'rate: 250/s').replace('replicas: 2', `replicas: ${replicas}`);
    return solveArchitecture(await design(text)).whole.cost?.value ?? NaN;
  };
  const fixed = await costWith(5);
  for (const [name, price] of Object.entries({ fix: fixed - (await costWith(2)), review: fixed - (await costWith(3)), scorecard: fixed }))
    expect(readFileSync(`media/walkthrough/${name}.svg`, 'utf8')).toContain(`$${Math.round(price).toLocaleString('en-US')}/mo`);
});
