// The expressions for the values of generated variables.
import type { BalancerPlan, CachePlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { SecretField, Value } from '../../../programs/application/aws-values.js';
import type { Root } from '../root/root.js';
import { access, call, choice, expression, ref, template, type Expression } from '../syntax/hcl.js';
import { fromStep } from '../variables/cluster-migration.js';
import { connectionField } from '../variables/connections.js';
import { externalInputNames } from '../variables/programs.js';
import { takesOver } from '../variables/take-over.js';
import { primaryHosts, replicaHosts, secretArn, usersOutput } from './databases.js';
import { linkValue } from './managed.js';
import { hostName } from './network.js';

/** The component whose variables are printed. */
export interface Reader {
  readonly root: Root;
  readonly region: RegionPlan;
  readonly key: string;
  /** Gives the content of a secret. Without it, the ARN stands for the secret. */
  readonly read?: (field: SecretField) => Expression;
}

export function printValue(reader: Reader, value: Value): Expression | string {
  if (typeof value === 'string') return value;
  const { root, region } = reader;
  const print = (part: Value): Expression | string => printValue(reader, part);
  switch (value.is) {
    case 'joined':
      return template(...value.parts.map(print));
    case 'each host':
      return template(call('replace', print(value.hosts), ',', `${value.text},`), value.text);
    case 'host of':
      return call('trimprefix', print(value.url), 'https://');
    case 'piece':
      return access(call('split', ':', print(value.address)), expression(value.piece === 'host' ? 0 : 1));
    case 'prefix':
      return ref('local.name');
    case 'connection':
      return connectionField(value.key, value.field);
    case 'link':
      return linkValue(root, value.plan, value.end);
    case 'balancer':
      return balancerHost(root, value.plan);
    case 'cache':
      return cacheHost(root, value.plan);
    case 'primaries':
      return primaryHosts(root, value.database);
    case 'forwarded':
      return choice(takesOver(region), primaryHosts(root, value.database), primaryHosts(root, value.database, value.source));
    case 'replicas':
      // A small environment has no read replicas, so reads go to the primary.
      return call('coalesce', replicaHosts(root, value.database), primaryHosts(root, value.database));
    case 'external url':
      return ref(`var.${externalInputNames(value.service)[0]}`);
    case 'external secret':
      return ref(`var.${externalInputNames(value.service)[1]}`);
    case 'password':
      return secretArn(root, value.store, value.shard);
    case 'user':
      return usersOutput(root, value.database, `secret_arns["${value.name}"]`);
    case 'copy':
      return call('replace', print(value.arn), `:${value.from}:`, `:${value.to}:`);
    case 'own secret':
      return access(ref(`var.${reader.key}_secrets`), expression(value.name));
    case 'field':
      return reader.read?.(value) ?? (value.field === '' ? print(value.arn) : template(print(value.arn), `:${value.field}::`));
    case 'composed':
      // It comes from the version, so that no task starts before the secret has its value.
      return root.ref(`aws_secretsmanager_secret_version.${composedLabel(reader.key, value.name)}`, 'secret_id');
  }
}

/** The label of the secret of a composed variable. Names that differ only in their case are different variables. */
export function composedLabel(key: string, name: string): string {
  return `${key}__${name === name.toUpperCase() ? `env_${name.toLowerCase()}` : `variable_${name}`}`;
}

/** The host in the address that programs get for a load balancer. */
function balancerHost(root: Root, { origin, host }: BalancerPlan): Expression {
  if (!host) return root.module(origin.key, 'host');
  return host.from === 'given' ? hostName(origin.key) : hostName(host.domain, host.subdomain);
}

export function cacheHost(root: Root, cache: CachePlan): Expression {
  const { key } = cache.origin;
  const host = root.module(key, 'host');
  if (cache.engine === 'memcached' || !cache.clustered) return host;
  return expression(fromStep(cache, 'clients', root.module(key, 'cluster_host'), host));
}
