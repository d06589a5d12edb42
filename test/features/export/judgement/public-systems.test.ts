// The gaps and the warnings of public systems, by their causes.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { gapsOf } from '../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

const SYSTEMS: Record<string, { readonly gaps: string[]; readonly warnings: string[] }> = {
  'algo-sangaku': {
    gaps: [],
    warnings: [
      'domain: step',
      'nginx: action read-only root',
      'nginx: action unstated health_path "/"',
      'nginx: action variable web address',
      'db: action schema web',
      'nginx: action',
      'tokyo: action',
    ],
  },
  'api-labels': { gaps: [], warnings: ['write', 'read', 'delete', 'update', 'scan'].map((each) => `${each}_label: action`) },
  'drf-ecs': { gaps: [], warnings: ['db: action cost'] },
  oppsera: { gaps: [], warnings: ['web: action'] },
  'maple-quest': { gaps: [], warnings: ['api: action read-only root', 'db: action schema api'] },
  'serverless-pdf-chat': { gaps: [], warnings: [] },
  'helix-server': {
    gaps: ['clean_timer: left out', 'dump_timer: left out', 'usage_timer: left out'],
    warnings: [
      'api_name: step',
      'celery: action',
      'redis: broken setting instance "cache.t4g.micro"',
      'jobs: action data',
      'clean_timer: broken lacks redis',
      'dump_timer: broken lacks redis',
      'usage_timer: broken lacks redis',
      'api: action read-only root',
      'api: action',
      'db: action schema api',
      'db: action cost',
    ],
  },
  'serverless-voting': {
    gaps: [],
    warnings: ['get_votes: action setting runtime "nodejs22.x"', 'post_votes: action setting runtime "nodejs22.x"'],
  },
  todaymart: {
    gaps: ['shoppers -> uploads: signature'],
    warnings: [
      'api_name: step',
      'backend: action',
      'backend: action read-only root',
      'db: action schema backend',
      'backend: action variable db tls_mode',
      'db: action cost',
    ],
  },
};

test.each(Object.entries(SYSTEMS))('%s has only its known gaps and warnings', async (name, expected) => {
  const architecture = await design(readFileSync(new URL(`public-systems/${name}.arch`, import.meta.url), 'utf8'), `${name}.arch`);
  const gaps = gapsOf(architecture, plan(architecture)).map(({ component, call }) =>
    call ? `${component} -> ${call.to}: ${call.lack}` : `${component}: left out`,
  );
  for (const target of ['terraform', 'cdk'] as const) {
    const warnings = exportArchitecture(architecture, target).warnings.map(({ component, warning, cause, lacks, harm }) =>
      [`${component}:`, warning, ...(cause ? Object.values(cause) : []), lacks && `lacks ${lacks}`, harm].filter(Boolean).join(' '),
    );
    expect({ gaps, warnings }, target).toEqual(expected);
  }
});
