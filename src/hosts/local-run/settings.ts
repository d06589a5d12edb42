import { randomBytes } from 'node:crypto';
import type { LocalProcess } from '../../features/export/targets/compose/local/processes.js';
import { exported, HOST, save, state, textOf } from './folder.js';

export type Variables = Readonly<Record<string, string | undefined>>;

function variablesIn(file: string): Variables {
  const lines = textOf(file).matchAll(/^(?:export )?(\w+)=(?:"(.*)"|'(.*)'|(.*))/gm);
  const entries = [...lines].map(
    ([, name = '', double, single, bare = '']) => [name, double ?? single ?? bare.replace(/ #.*/, '').trim()] as const,
  );
  return Object.fromEntries(entries.filter(([, value]) => value !== ''));
}

/** The environment and `.env`. Generated passwords take precedence, because the stored data has them. */
export function settingsWith(passwords: readonly string[]): Variables {
  const file = state('passwords.env');
  const all = { ...Object.fromEntries(passwords.map((name) => [name, randomBytes(16).toString('hex')])), ...variablesIn(file) };
  save(
    file,
    Object.entries(all)
      .map(([name, value = '']) => `${name}=${value}\n`)
      .join(''),
  );
  return { ...variablesIn(exported('.env')), ...process.env, ...all };
}

/** Moves the exported ports in a text. */
export function shifted(text: string, ports: ReadonlyMap<number, number>): string {
  return text.replace(/127\.0\.0\.1:(\d+)/g, (_, port: string) => `${HOST}:${ports.get(Number(port)) ?? port}`);
}

/** The variables of a process with their values. A required setting that is missing becomes a problem. */
export function variablesOf(
  { variables = {}, settings: allowed }: Pick<LocalProcess, 'variables' | 'settings'>,
  settings: Variables,
  ports: ReadonlyMap<number, number>,
  problems: Set<string>,
): Variables {
  const expand = (_: string, name: string | undefined, mark: string, text: string): string => {
    if (name === undefined) return '$';
    if (allowed?.includes(name) === false) return '';
    if (mark === '?' && !settings[name]) problems.add(`${name} is not set: ${text}.`);
    return settings[name] ?? text;
  };
  return Object.fromEntries(
    Object.entries(variables).map(([name, value]) => [name, shifted(value, ports).replace(/\$\$|\$\{(\w+):([-?])([^}]*)\}/g, expand)]),
  );
}
