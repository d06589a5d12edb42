// Derives the field `mechanism` from the confirmed cause of a harm.
import type { CauseRemoval } from '../../../catalogue/contracts/scenarios/fault-cause.js';
import type { CrashCause } from '../../../queueing/network/index.js';
import { isBehindCache } from '../weaknesses/exposure.js';
import type { Mechanism } from '../weaknesses/weakness.js';
import type { HarmType } from './confirmed-cause.js';
import { mainFaultOf, type Finding } from './harm.js';

export const CRASH_MECHANISMS: Readonly<Record<CrashCause, Mechanism>> = {
  memory: 'out-of-memory',
  liveness: 'liveness-restarts',
  startup: 'startup-dependency',
  poison: 'poison-message',
};

/** The mechanism of a harm whose cause is a full resource, or is not known. */
const BY_HARM: Readonly<Record<HarmType, Mechanism>> = {
  spreads: 'spread',
  'takes-over': 'noisy-client',
  lasts: 'no-recovery',
  outlasts: 'no-recovery',
  'until-repair': 'no-reserve',
  overload: 'peak-overload',
  'data-loss': 'data-loss',
  'wrong-data': 'wrong-data',
  'full-disk': 'full-disk',
  release: 'release',
  rebalances: 'rebalances',
  'bad-release': 'bad-release',
  'poison-message': 'poison-message',
  'no-alert': 'no-alert',
};

const BY_REMOVAL: Readonly<Record<Exclude<CauseRemoval['type'], 'resource'>, Mechanism>> = {
  retries: 'retry-storm',
  health_checks: 'health-check-cascade',
  ...CRASH_MECHANISMS,
  cold_cache: 'cold-cache',
  queue_limit: 'full-queue',
  no_timeout: 'spread',
  breaker: 'no-recovery',
  no_health_check: 'no-recovery',
};

export function mechanismOfFinding({ harm, trial, cause }: Finding): Mechanism {
  if (!cause) return BY_HARM[harm.type];
  const { type, component } = cause.removal;
  if (type !== 'resource') return BY_REMOVAL[type];
  const lacksHits = mainFaultOf(trial).fault === 'flush' || isBehindCache(component, harm.component, trial.stage.architecture);
  return lacksHits ? 'cold-cache' : BY_HARM[harm.type];
}
