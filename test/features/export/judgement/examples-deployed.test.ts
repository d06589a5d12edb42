import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { open } from '../../../../src/api/open.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { judgeDeployed } from '../../../../src/api/export-judgement.js';
import { isCampaign } from '../../../support/campaign.js';
import { ALL_EXAMPLES, CLASSIC_SYSTEMS, examplePath } from '../../../support/examples.js';
import { sampled } from '../../../support/sample.js';
import { shareRuns } from '../../../support/shared-runs.js';

shareRuns();

const names = [...ALL_EXAMPLES, 'marketplace/marketplace.arch'];
const read = (uri: string) => readFileSync(new URL(uri), 'utf8');

const leftOut = (id: string): string => `is not known as deployed: the export leaves out \`${id}\``;

/** The expectations on components without a counterpart on AWS, and those that need an alert to be evaluated more often than CloudWatch does. */
const CHANGED: Readonly<Record<string, readonly string[]>> = {
  'data.arch': [leftOut('settings')],
  'observability.arch': [
    '`detection_time(buying_fails) <= 90s` holds as designed (1m 30s), and fails as deployed',
    leftOut('shipper'),
    leftOut('logs'),
    '`detection_time(buying_fails) < 90s` in `payment_breaks` holds as designed',
    leftOut('traces'),
  ],
};

test.each(sampled('deployed examples', names, 1))('%s changes only the verdicts that rest on something that AWS lacks', async (name) => {
  const uri = pathToFileURL(examplePath(name)).href;
  const { architecture } = await open({ uri, text: read(uri) }, { read, list: () => [] });
  const judged = CLASSIC_SYSTEMS.includes(name) && !isCampaign ? { ...architecture!, scenarios: [] } : architecture!;
  const { consequences, verdicts } = await judgeDeployed(judged, plan(judged), {}, true);
  expect(verdicts).not.toEqual([]);
  expect(consequences.filter(({ about }) => about === 'verdict' || about === 'unknown').map(({ message }) => message)).toEqual(
    (CHANGED[name] ?? []).map((text) => expect.stringContaining(text)),
  );
});
