import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { example } from '../export/design.js';
import { isCampaign } from '../../support/campaign.js';
import { importFiles } from './imported.js';
import { EXAMPLES, unexplained } from './round-trip.js';

// The CDK needs a synthesis, so its test is in test/export-tools.
describe.each(isCampaign ? EXAMPLES : ['shop.arch', 'messaging.arch', 'payments.arch', 'serverless.arch'])('%s comes back', (name) => {
  test.each(['compose', 'kubernetes', 'terraform'] as const)('from %s', async (target) => {
    const design = await example(name);
    const files = Object.fromEntries(exportArchitecture(design, target).files.map(({ path, text }) => [path, text]));
    expect(await unexplained(design, target, importFiles(files).text)).toEqual([]);
  });
});
