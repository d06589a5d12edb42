import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { open } from '../../../src/api/open.js';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { judgeDeployed } from '../../../src/api/export-judgement.js';

const folder = path.join(import.meta.dirname, '../../../examples');
const names = [...readdirSync(folder).filter((name) => name.endsWith('.arch')), 'marketplace/marketplace.arch'];
const read = (uri: string) => readFileSync(new URL(uri), 'utf8');

test.each(names)('%s changes no verdict as deployed', async (name) => {
  const uri = pathToFileURL(path.join(folder, name)).href;
  const { architecture } = await open({ uri, text: read(uri) }, { read, list: () => [] });
  const { consequences, verdicts } = await judgeDeployed(architecture!, plan(architecture!), {}, true);
  expect(verdicts).not.toEqual([]);
  expect(consequences.filter(({ about }) => about === 'verdict' || about === 'unknown')).toEqual([]);
});
