import { cloudKind } from '../../../aws-resources/cloud-kind.js';

export const usersOnAws = cloudKind<'users'>({
  kind: 'users',
  exported: [],
  modelOnly: [
    'owner',
    'tags',
    'cost',
    'rate',
    'count',
    'think',
    'clients',
    'arrivals',
    'shape',
    'from',
    'payload',
    'request',
    'response',
    'malicious',
  ],
  plan: () => null,
  describe: () => null,
});
