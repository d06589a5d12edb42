import { cacheOnAws } from './aws.js';
import { cache } from './behaviour.js';
import { cacheBill } from './bill.js';
import { cacheRules } from './checks.js';
import { cacheContainer } from './container.js';
import { cacheReplication } from './replication.js';
import { cacheSizing } from './sizing.js';
import { defineKind } from '../../define-kind.js';

export const cacheKind = defineKind('cache', {
  behaviour: cache,
  rules: cacheRules,
  descriptive: ['persistence'],
  clouds: { aws: { plan: cacheOnAws, bill: cacheBill } },
  sizing: cacheSizing,
  partition: cacheReplication,
  container: cacheContainer,
});
