import { build } from 'esbuild';
import { beforeAll, describe, expect, test } from 'vitest';
import * as library from '../../../src/hosts/library/index.js';
import { newPage } from '../../support/browser.js';
import { ROOT } from '../../support/bundle.js';

const { check, draw, load, simulate, solve } = library;

const SHOP = `architecture shop
users visitors { rate: 100/s }
app_server web { replicas: 2 }
flow visit { visitors -> web }
expect p99(web) < 100ms
`;

describe('in a browser', () => {
  let bundle = '';
  beforeAll(async () => {
    const built = await build({
      absWorkingDir: ROOT,
      entryPoints: ['src/hosts/library/index.ts'],
      bundle: true,
      write: false,
      format: 'iife',
      globalName: 'spandrel',
      platform: 'browser',
      target: 'es2022',
      logLevel: 'error',
    });
    bundle = built.outputFiles[0]?.text ?? '';
  });

  // V8 in a browser may compute a logarithm differently in the last digits.
  const rounded = (value: unknown): unknown =>
    JSON.parse(JSON.stringify(value), (_, each: unknown) => (typeof each === 'number' ? Number(each.toPrecision(9)) : each));

  test('the results are those of Node', async () => {
    const page = await newPage();
    await page.addScriptTag({ content: bundle });
    const there = await page.evaluate(async (text) => {
      const { spandrel } = globalThis as unknown as { spandrel: typeof library };
      const design = await spandrel.load(text);
      const options = { duration: 20, replications: 2 };
      return {
        findings: spandrel.check(design),
        solved: spandrel.solve(design).flows,
        simulated: spandrel.simulate(design, options).flows,
        drawn: await spandrel.draw(design),
      };
    }, SHOP);
    const design = await load(SHOP);
    expect(there.findings).toEqual(check(design));
    expect(there.drawn).toBe(await draw(design));
    expect(rounded(there.solved)).toEqual(rounded(solve(design).flows));
    expect(rounded(there.simulated)).toEqual(rounded(simulate(design, { duration: 20, replications: 2 }).flows));
  });
});
