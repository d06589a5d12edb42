/** Every kind with every value of every property, checked against the provider schema. The exports test also deploys the first of these designs. */
import { describe, expect, test } from 'vitest';
import { sampled } from '../support/sample.js';
import { awsSchema } from './terraform/schema.js';
import { builtProblems, staticProblems } from './terraform/static-check.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design, example } from '../features/export/design.js';
import { everythingToExport, turns } from '../features/export/every.js';

const { catalogue } = await example('shop.arch');
const laterTurns = Array.from({ length: turns(catalogue) - 1 }, (_, index) => index + 1);

describe('Every kind with every property', () => {
  test.each(sampled('values against the schema', laterTurns, 1))(
    'matches the provider schema with value %s of each property',
    async (turn) => {
      const { files } = exportArchitecture(await design(everythingToExport(catalogue, turn), 'every.arch'), 'terraform', null, {
        terraform: { expose: ['*'] },
      });
      expect(await staticProblems(files, awsSchema())).toEqual([]);
      expect(builtProblems(files, awsSchema())).toEqual([]);
    },
  );
});
