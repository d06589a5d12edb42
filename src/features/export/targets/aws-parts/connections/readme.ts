import type { Plan } from '../../../../../catalogue/aws-resources/plan.js';
import { plain, table } from '../../../output/markdown.js';
import { connectionsOf } from './inputs.js';
import { GROUP, KEY, LOGINS } from '../../../programs/application/connection-fields.js';

const MEANINGS = [
  [GROUP, 'A security group of the component. This export adds its rules to it, for the port of the design.'],
  ['secret_arn', 'A secret in Secrets Manager: JSON with `username` and `password`, or the plain token of a cache.'],
  [KEY, 'The KMS key of its data or its secret. Leave it out for a key of AWS.'],
  [LOGINS, 'The resource IDs of its instances, or of its Aurora clusters, with commas. Logins with IAM tokens need them.'],
  [
    'cidr',
    'Its callers get a rule for this block and the port of `address`. Port 443 needs none. The routes and its own firewall are yours. Pass its login as `secrets` of the callers.',
  ],
] as const;

/** The names of an input, an output and a field in a tool. */
type Names = Readonly<Record<'input' | 'output' | 'field', (name: string) => string>>;

/** The section of the README on the calls across the border; empty without any. */
export function connectionsSection(plan: Plan, names: Names): string[] {
  const inputs = connectionsOf(plan);
  const outputs = plan.regions.flatMap(({ offered = [] }) => offered);
  const used = new Set(inputs.flatMap(({ fields }) => fields.map(({ name }) => name.replace(/_\d+/, ''))));
  const inputRows = inputs.map(({ key, description, fields }) => [
    `\`${names.input(key)}\``,
    plain(description),
    fields.map(({ name, isOptional }) => `\`${names.field(name)}\`${isOptional ? ' (optional)' : ''}`).join(', '),
  ]);
  const outputRows = outputs.map(({ resource, users }) => [
    `\`${names.output(resource.plan.origin.key)}\``,
    users.map(({ component }) => `\`${component}\``).join(', '),
  ]);
  const parts = [
    inputRows.length > 0 ? table(['Input', 'Subject', 'Fields'], inputRows) : '',
    MEANINGS.flatMap(([field, meaning]) => (used.has(field) ? `- \`${names.field(field)}\`: ${meaning}` : [])).join('\n'),
    outputRows.length > 0 ? table(['Output', 'For'], outputRows) : '',
    outputs.some(({ users }) => users.some(({ reason }) => reason === 'existing'))
      ? 'Give existing callers these addresses and their IAM permissions yourself. The name of a service resolves only in its Service Connect namespace.'
      : '',
  ].filter((part) => part !== '');
  return parts.length > 0 ? [['## Connections', ...parts].join('\n\n')] : [];
}
