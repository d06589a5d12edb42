import { isSecretKey, withoutCredentials } from './secrets/credentials.js';
import type { Setting } from './setting.js';
import { snakeCase } from './words.js';

export type { Setting };

export interface Address {
  readonly host: string;
  readonly port?: number;
  readonly scheme?: string;
}

const ADDRESS_KEY =
  /(?:hosts?|hostname|addrs?|address|addresses|urls?|uris?|endpoints?|servers?|brokers?|upstream|backend|target|nodes|seeds|contact_points|service|_pass|proxy|replicaof|slaveof|^h)(?:_\d+)?$|_host_(?!.*(?:user|header|path|dir|type|db|database|prefix|label))/;
/** Settings with an address that the program does not call: its own, or one for browsers. */
const NOT_CALLED =
  /(?:^|_)(?:redirect|callback|cors|origins|allowed|trusted|no_proxy|advertised?|listen|listeners|bind|image$|public|virtual_host|server_name|comment|description)(?:_|$)/;
const SECRET_KEY = /password|passwd|secret|token|key$|(?<!proxy_|cgi_|sgi_|grpc_)pass$/;

/** Removes settings that are no calls, and those of a feature that `…_ENABLED=false` turns off. */
export function activeSettings<S extends Setting>(settings: readonly S[]): S[] {
  const disabled = settings.flatMap(({ key, value }) => {
    const [, before, after] = /^(?:(.+)_enabled?|enable_(.+))$/.exec(snakeCase(key)) ?? [];
    return /^(?:false|0|no|off)$/i.test(value) ? (before ?? after ?? []) : [];
  });
  return settings.filter(({ key }) => {
    const words = snakeCase(key);
    return !NOT_CALLED.test(words) && !disabled.some((feature) => words.startsWith(`${feature}_`));
  });
}

/** The addresses in a setting. A name without a scheme or a port counts only when the key says that it is an address. */
export function addressesIn({ key, value }: Setting): Address[] {
  const words = snakeCase(key);
  if (value.length > 4096 || SECRET_KEY.test(words)) return [];
  const found: Address[] = [];
  const add = (written: string, certain: boolean, scheme?: string): void => {
    const [, host, port] = /^([a-z\d][\w.-]*)(?::(\d*))?(?:\/|$)/.exec(written) ?? [];
    if (host === undefined || !(certain || port || host.includes('.svc'))) return;
    found.push({ host, ...(port ? { port: Number(port) } : {}), ...(scheme !== undefined && { scheme }) });
  };
  const rest = withoutCredentials(value)
    .toLowerCase()
    .replace(/\b([a-z][a-z\d+]*):\/\/\/?((?:[\w.:-]|,(?![a-z\d+]+:\/\/))+)[^\s,;"']*/g, (_, scheme: string, hosts: string) => {
      for (const host of hosts.split(',')) add(host, true, scheme);
      return ' ';
    })
    .replace(/\b(?:host|server|data source)=(?:tcp:)?([\w.:-]+)/g, (_, host: string) => {
      add(host, true);
      return ' ';
    });
  const isBare = found.length === 0 && ADDRESS_KEY.test(words) && /^[\w.:/,-]+$/.test(rest.replaceAll(', ', ',').trim());
  for (const token of rest.split(/[\s,;="'()[\]]+/)) add(token.slice(token.lastIndexOf('@') + 1), isBare);
  return found;
}

/** True when the host of an address may not be shown. Under a key such as `REDIS_AUTH`, only a URL is certain to be an address. */
export function isSecret({ key, secret }: Setting, { scheme }: Address): boolean {
  return secret === true || (scheme === undefined && isSecretKey(key));
}

/** The host of a URL outside of the system, if it may be shown. */
export function outsideHost({ secret }: Setting, { host, scheme }: Address): string | undefined {
  return secret !== true && scheme !== undefined && /\.[a-z]{2,}$/.test(host) ? host : undefined;
}

/** The options of a command line. Commands that only wait for a port are left out. */
export function commandSettings(command: readonly string[]): Setting[] {
  const commands = command
    .join(' ')
    .split(/;|&&|\n| -- /)
    .filter((each) => !/wait-for|\bnc -|pg_isready|\buntil |dockerize/.test(each));
  const words = commands.join(' ').split(/[\s"']+/);
  return words.map((word, index) => {
    const [, key, value] = /^(-[\w.-]+)=(.*)$/.exec(word) ?? [];
    const before = words[index - 1] ?? '';
    return { key: key ?? (/^(?:-\w|--[a-z.-]+)$/.test(before) ? before : 'command'), value: value ?? word };
  });
}

/** The lines of a configuration file in any common syntax: the first word is the key. */
export function fileSettings(content: string, file: string): Setting[] {
  if (content.length > 65_536) return [];
  return content
    .replace(/^[ \t]*(?:#|\/\/).*|\s#.*/gm, '')
    .split(/[\n{}]|;\s|,\s?(?=["'][\w.-]+["']:)/)
    .flatMap((line) => {
      const [, key, value] = /^[\s"'-]*(\w[\w.-]*|\*(?= *=))["']?(?:\s*=|:\s|:(?=")|\s|;?$)(.*)/.exec(line) ?? [];
      const setting = { key: key ?? 'address', value: (value ?? line).replace(/["']|[,;]\s*$/g, '').trim(), file, secret: true };
      return key !== undefined || /:\d/.test(line) ? [setting] : [];
    });
}
