// Resolves the references in `env` to the variables that a target has generated.
import { listed } from '../../../../base/index.js';
import type { DerivedVariable, ContainerProgram, VariableTerm } from '../../../../catalogue/contracts/program.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { mountFaults, referenceFaults, serverOf } from '../../../../catalogue/plan/program-faults.js';
import { attributesOf, type Architecture, type Attribute, type Component } from '../../../../model/index.js';
import { ExportRefused } from '../../folder/export-lock.js';
import { CELERY_PARAMETER, isCeleryVariable, isRedis } from './client-demands.js';
import { variableName } from './contract.js';
import { withTlsParameters, type Operand } from './tls-parameters.js';
import { wireProtocolOf } from '../../../../catalogue/kinds/wire-protocols.js';

/** A program in one target. */
export interface Site {
  readonly design: Architecture;
  /** The names of its other variables. */
  readonly names: ReadonlySet<string>;
  /** The possible starts of the variables of a callee. */
  readonly prefixesOf: (callee: Component) => readonly string[];
  /** True if the target runs its stores itself, without TLS. */
  readonly hasNoTls?: boolean;
  /** Its application name at a stream, in a target that grants no rights for one. */
  readonly applicationAt?: (stream: Component) => string;
}

/** Refuses the references and mount paths for which `check` has an error. */
export function refuseFaults(program: Component, design: Architecture): void {
  const [fault] = [...referenceFaults(program, design), ...mountFaults(program, design).map(({ message }) => message)];
  if (fault !== undefined) throw new ExportRefused(fault);
}

/** The variables for the references of a program. One that repeats a generated variable is left out. */
export function derivedVariables(id: string, { templates = [] }: ContainerProgram, site: Site): DerivedVariable[] {
  return templates.flatMap(([name, template]) => {
    const parts = template.map((part): Operand & { readonly isGenerated: boolean } => {
      if (typeof part === 'string') return { terms: [part], isGenerated: false };
      const { component, attribute } = part;
      const callee = componentAt(site.design, component);
      const terms = callee && termsOf(callee, attribute, site);
      if (terms)
        return {
          terms,
          parameter: attribute === 'url' ? (celeryParameterOf(name, callee, site) ?? tlsParameterOf(callee, site)) : undefined,
          isGenerated: [component, ...site.prefixesOf(callee)].some((each) => variableName(each, attribute) === name),
        };
      const others = callee ? attributesOf(callee.lineage).filter((each) => termsOf(callee, each, site)) : [];
      const has = others.length > 0 ? `only ${listed(others.map((each) => `\`${each}\``))} of` : 'no connection to';
      throw new ExportRefused(`${id} sets \`${name}\` from \`${component}.${attribute}\`, but this target gives it ${has} ${component}`);
    });
    if (!site.names.has(name)) return { name, terms: withTlsParameters(parts) };
    if (parts.length === 1 && parts[0]?.isGenerated) return [];
    throw new ExportRefused(
      `${id} sets \`${name}\` in \`env\`, but the export generates that variable with another value; rename the variable or the callee`,
    );
  });
}

/** The generated variable with a value of a callee. `end` is the end of its name. */
export function generatedVariable(callee: Component, end: string, { design, names, prefixesOf }: Site): string | undefined {
  const owner = end === 'topic' || end === 'queue' ? callee : serverOf(callee, design);
  return prefixesOf(owner)
    .map((prefix) => variableName(prefix, end))
    .find((each) => names.has(each));
}

/** Celery demands the parameter with TLS, and refuses it without. */
function celeryParameterOf(name: string, callee: Component, site: Site): string | undefined {
  const hasTls = isRedis(callee, site.design) && generatedVariable(callee, 'tls', site) !== undefined;
  return hasTls && isCeleryVariable(name, site.design) ? CELERY_PARAMETER : undefined;
}

/** `sslmode=require`. A store that the user provides may have TLS, so its URL leaves the choice to the client. */
function tlsParameterOf(callee: Component, site: Site): string | undefined {
  const mode = wireProtocolOf(callee.properties.engine).tlsMode;
  if (!mode) return undefined;
  if (generatedVariable(callee, 'tls', site) !== undefined) return `${mode.parameter}=${mode.values[1]}`;
  return site.hasNoTls && mode.isNeededWithoutTls ? `${mode.parameter}=${mode.values[0]}` : undefined;
}

/** Undefined if the target has no such value. */
function termsOf(callee: Component, attribute: Attribute, site: Site): VariableTerm[] | undefined {
  const { engine } = serverOf(callee, site.design).properties;
  const find = (end: string): { variable: string } | undefined => {
    const variable = generatedVariable(callee, end, site);
    return variable === undefined ? undefined : { variable };
  };
  if (attribute === 'application' && site.applicationAt) return [site.applicationAt(callee)];
  const generated = find(attribute) ?? (attribute === 'host' ? find('hosts') : undefined);
  const address = find('address');
  if (generated || !address) return generated && [generated];
  if (attribute === 'host' || attribute === 'port') return [{ ...address, piece: attribute }];
  if (attribute === 'tls') return ['false'];
  if (attribute === 'tls_mode')
    return wireProtocolOf(engine)
      .tlsMode?.values.slice(find('tls') ? 1 : 0)
      .slice(0, 1);
  // A password without a user is an optional token, and clients send no empty one.
  const known = attributesOf(callee.lineage, engine);
  if (attribute === 'password' && known.includes('password') && !known.includes('user')) return [''];
  const scheme = wireProtocolOf(engine).urlSchemes?.[find('tls') ? 1 : 0];
  if (attribute !== 'url' || scheme === undefined) return undefined;
  const [user, password, database] = ['user', 'password', 'database'].map(find);
  return [`${scheme}://`, ...(password ? [user ?? '', ':', password, '@'] : []), address, ...(database ? ['/', database] : [])];
}

/** The host or the port of `host:port`. Undefined for a text that the user or a tool completes later. */
export function pieceOf(address: string, piece: 'host' | 'port'): string | undefined {
  return /^(?<host>[\w.-]+):(?<port>\d+)$/.exec(address)?.groups?.[piece];
}

/** The key under which the user sets a piece of an address: `DB_HOST` beside `DB_ADDRESS`. */
export function pieceKey(variable: string, piece: 'host' | 'port'): string {
  return variable.replace(/ADDRESS$/, piece.toUpperCase());
}

/** The parts of a value, with neighbouring texts as one. */
export function joined<T>(parts: readonly (T | string)[]): (T | string)[] {
  const all: (T | string)[] = [];
  for (const part of parts) {
    const last = all.at(-1);
    if (typeof part === 'string' && typeof last === 'string') all[all.length - 1] = last + part;
    else if (part !== '') all.push(part);
  }
  return all;
}

/** The line on references for the README of each target. */
export const CONNECTING =
  'An image that reads other names gets them from the design: `env: { DB_HOST: db.host, DB_PASS: db.password, REDIS_URL: sessions.url }`. A password stays a secret. `mount_path` of a volume sets its folder.';
