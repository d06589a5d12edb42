import { expect, test } from 'vitest';
import { exportArchitecture } from '../../src/export/index.js';
import { importDisk } from '../../src/files/import-disk.js';
import { importSystem } from '../../src/import/index.js';
import { plan } from '../../src/clouds/aws/planner/plan.js';
import { example } from '../export/design.js';
import { EXAMPLES, unexplained } from '../import/round-trip.js';
import { isCampaign } from '../support/campaign.js';
import { synthesise, writeProject } from './cdk/check.js';

test.each(isCampaign ? EXAMPLES : ['serverless.arch'])('%s comes back from the CDK', async (name) => {
  const design = await example(name);
  const project = writeProject(`imported-${name}`, exportArchitecture(design, 'cdk').files, plan(design));
  expect(await synthesise([project])).toMatchObject([{ error: null }]);
  expect(await unexplained(design, 'cdk', importSystem(['cdk.out'], importDisk(project.folder)).text)).toEqual([]);
});
