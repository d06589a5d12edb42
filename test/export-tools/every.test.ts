/** Every kind with every value of every property, checked against the provider schema. The exports test also deploys the first of these designs. */
import { describe, expect, test } from 'vitest';
import { toProve } from './proven.js';
import { awsSchema } from './terraform/schema.js';
import { builtProblems, staticProblems } from './terraform/static-check.js';
import { exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import { design, example } from '../features/export/design.js';
import { everything, turns } from '../features/export/every.js';

const { catalogue } = await example('shop.arch');
const modules = new Map<string, readonly ExportFile[]>();
for (let turn = 1; turn < turns(catalogue); turn++)
  modules.set(String(turn), exportArchitecture(await design(everything(catalogue, turn), 'every.arch'), 'terraform').files);
const names = toProve('every', modules, ['1']);

describe('Every kind with every property', () => {
  test.each(names)('matches the provider schema with value %s of each property', async (turn) => {
    expect(await staticProblems(modules.get(turn)!, awsSchema())).toEqual([]);
    expect(builtProblems(modules.get(turn)!, awsSchema())).toEqual([]);
  });
});
