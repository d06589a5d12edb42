/** The types of evidence that open or qualify a verdict, from the method of its run to the facts of its design. Results list them in this order. */
export const CAVEAT_TYPES = [
  'shortcut-error',
  'missed-peak',
  'instant-detection',
  'default-item-time',
  'window-burst',
  'unbilled-files',
  'ignored-value',
  'exceeded-limit',
  'unstated-value',
  'fit-range',
  'batch-run',
  'scheduled-run',
  'shared-state',
  'growing-backlog',
  'omitted-fault',
  'assumption',
  'changing-load',
  'separate-peaks',
  'distorted',
  'short-run',
  'one-replication',
  'collapse',
  'not-run',
  'export',
] as const;

export type CaveatType = (typeof CAVEAT_TYPES)[number];
