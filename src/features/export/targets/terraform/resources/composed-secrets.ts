import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { isSecretField, type Secret } from '../../../programs/application/aws-secrets.js';
import { join, type SecretArn, type SecretField } from '../../../programs/application/aws-values.js';
import { usersOutput } from '../references/databases.js';
import { keyArn } from '../references/network.js';
import { composedLabel, printValue, type Reader } from '../references/values.js';
import type { Place, Root } from '../root/root.js';
import { access, call, comment, expression, ref, template, type Expression } from '../syntax/hcl.js';
import { hasGeneratedPasswords } from '../variables/index.js';

const VERSION = 'aws_secretsmanager_secret_version';

/** The secrets of a service that join a password with a text. Their values are in neither the state nor a plan file. */
export function addComposedSecrets(root: Root, region: RegionPlan, origin: Origin, secrets: readonly Secret[]): void {
  const { key } = origin;
  const place: Place = { file: 'compute.tf', region, origin };
  const reader: Reader = { root, region, key };
  const composed = secrets.map(({ arn }) => arn).filter((arn) => arn.is === 'composed');
  const sources = new Map(composed.flatMap(({ parts }) => parts.filter(isSecretField)).map(({ secret, arn }) => [secret, arn]));
  const labelOf = (secret: string): string => `${key}__reads_${secret.toLowerCase()}`;
  for (const [secret, arn] of sources) {
    const writer = findWriter(root, arn);
    root.declare(place, 'ephemeral', VERSION, labelOf(secret), [
      ['secret_id', printValue(reader, arn)],
      ['depends_on', writer && [writer]],
    ]);
  }
  const read = ({ secret, field }: SecretField): Expression => {
    const text = root.ref(`ephemeral.${VERSION}.${labelOf(secret)}`, 'secret_string');
    return field === '' ? text : access(call('jsondecode', text), expression(field));
  };
  for (const { name, parts } of composed) {
    const label = composedLabel(key, name);
    const value = parts.length > 1 ? join(...parts) : (parts[0] ?? '');
    // The provider fails on a write-only version that is unknown in a plan, so the address is part of the name instead.
    const revision = call('substr', call('sha256', printValue(reader, value)), 0, 8);
    root.resource(place, 'aws_secretsmanager_secret', label, [
      comment('Another address replaces the secret, and so the tasks.'),
      ['name_prefix', template(root.named(key), '-', revision, '-')],
      ['description', `${name} of ${origin.component}`],
      ['kms_key_id', keyArn(root, region)],
      ['recovery_window_in_days', BASELINE.recoveryDays],
      null,
      ['tags', root.tags(origin)],
    ]);
    root.resource(place, VERSION, label, [
      ['secret_id', root.ref(`aws_secretsmanager_secret.${label}`, 'arn')],
      ['secret_string_wo', printValue({ ...reader, read }, value)],
      ['secret_string_wo_version', hasGeneratedPasswords(root.plan) ? ref('var.secrets_version') : 1],
    ]);
  }
}

/** The call that writes the value of a secret. Undefined for a secret that exists already. */
function findWriter(root: Root, arn: SecretArn): Expression | undefined {
  if (arn.is === 'copy') return findWriter(root, arn.arn);
  if (arn.is === 'user') return usersOutput(root, arn.database, 'secret_arns');
  return arn.is === 'password' ? root.module(arn.store) : undefined;
}
