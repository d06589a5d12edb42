import { expect, test } from 'vitest';
import { exportArchitecture } from '../../src/features/export/index.js';
import { importDisk } from '../../src/platform/files/import-disk.js';
import { importSystem } from '../../src/features/import/index.js';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { example } from '../features/export/design.js';
import { EXAMPLES, unexplained } from '../features/import/round-trip.js';
import { isCampaign } from '../support/campaign.js';
import { synthesise, writeProject } from './cdk/check.js';

test.each(isCampaign ? EXAMPLES : ['serverless.arch'])('%s comes back from the CDK', async (name) => {
  const design = await example(name);
  const project = writeProject(`imported-${name}`, exportArchitecture(design, 'cdk').files, plan(design));
  expect(await synthesise([project])).toMatchObject([{ error: null }]);
  expect(await unexplained(design, 'cdk', importSystem(['cdk.out'], importDisk(project.folder)).text)).toEqual([]);
});
