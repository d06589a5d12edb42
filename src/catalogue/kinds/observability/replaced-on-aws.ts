import { OPERATIONS_PROPERTIES } from '../../aws-resources/cloud-kind.js';

// Telemetry servers that managed services of AWS replace. Each property that the design sets gets a note.

/** Properties of a placed component that need no note without a server. */
export const PLACED_PROPERTIES = [
  'in',
  'zones',
  'zone',
  'replicas',
  'public',
  'encryption',
  'instance',
  'scaling',
  'owner',
  'tags',
] as const;
export const LOAD_PROPERTIES = ['cost', 'time', 'concurrency', 'queue', ...OPERATIONS_PROPERTIES] as const;

export const LOGS_REPLACED =
  'It is not exported. CloudWatch Logs replaces it: all containers and functions write there, and logs have a retention of a year.';
