// The variables that a program gets in all targets.
import type { ContainerProgram } from '../../../../catalogue/contracts/program.js';

/** The way to a callee. `T` is a value in the language of a target. */
export interface Endpoint<T> {
  /** `host:port`, or several of them with commas. */
  readonly address?: T | undefined;
  /** The same for the reads of an SQL database. */
  readonly readAddress?: T | undefined;
  /** The base URL of a server, a load balancer or a gateway. */
  readonly url?: T;
  readonly needsTls?: boolean;
}

/** The variables for a callee. `prefix` is its name. */
export function endpointVariables<T>(prefix: string, { address, readAddress, url, needsTls }: Endpoint<T>): [string, T | string][] {
  const values = { ADDRESS: address, READ_ADDRESS: readAddress, URL: url, TLS: needsTls ? 'true' : undefined };
  return Object.entries(values).flatMap(([end, value]) => (value === undefined ? [] : [[variableName(prefix, end), value]]));
}

/** `ORDERS_ADDRESS` */
export function variableName(prefix: string, end: string): string {
  return `${prefix}_${end}`.replaceAll('-', '_').toUpperCase();
}

/** The logins in the secrets of AWS: the end of the secret's variable, the end of the login's variable, and its JSON key, if any. */
export const LOGIN_VARIABLES = [
  { secret: '_CREDENTIALS', login: '_USER', field: 'username' },
  { secret: '_CREDENTIALS', login: '_PASSWORD', field: 'password' },
  { secret: '_AUTH_TOKEN', login: '_PASSWORD', field: '' },
];

/** Leaves out the variables of a program that the export sets itself. `secretEnd` follows the name of each secret in its variable. */
export function withoutClashes(
  program: ContainerProgram,
  generated: readonly string[],
  note: (message: string) => void,
  secretEnd = '',
): ContainerProgram {
  const taken = new Set(generated);
  const take = (name: string, variable: string, property: string): boolean => {
    const isFree = !taken.has(variable);
    const advice = name === 'PORT' ? 'Write `port` instead.' : 'Choose another name.';
    if (!isFree) note(`\`${name}\` in \`${property}\` is left out, because the deployment sets \`${variable}\` itself. ${advice}`);
    taken.add(variable);
    return isFree;
  };
  const secrets = program.secrets.filter((name) => take(name, name + secretEnd, 'secrets'));
  return { ...program, secrets, env: program.env.filter(([name]) => take(name, name, 'env')) };
}
