// Puts the TLS mode into the URL of an SQL database. A design can add a suffix or a query of its own to that URL.
import { sqlUrlsOf, type ContainerProgram, type VariableTerm } from '../../../../catalogue/contracts/program.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { wireProtocolOf } from '../../../../catalogue/kinds/wire-protocols.js';
import type { Architecture } from '../../../../model/index.js';

/** A resolved operand of a value in `env`. */
export interface Operand {
  readonly terms: readonly VariableTerm[];
  /** For a URL: `sslmode=require`. */
  readonly parameter?: string | undefined;
}

/** Each client has its own name for the mode: `sslmode`, `ssl-mode`, `ssl`, `useSSL`, `sslaccept`, `ssl_cert_reqs` or `tls`. */
const STATED_MODE = /[?&](?:ssl[-_]?mode|ssl|usessl|sslaccept|ssl_cert_reqs|tls)=/i;

/** The terms of a value. A mode that the design writes after a URL replaces the parameter. */
export function withTlsParameters(operands: readonly Operand[]): VariableTerm[] {
  return operands.reduceRight<VariableTerm[]>((after, { terms, parameter }) => {
    if (parameter === undefined || statesMode(after)) return [...terms, ...after];
    return [...terms, ...inserted(parameter, after)];
  }, []);
}

/** The notes on URLs whose parameter only some drivers of the engine know. */
export function tlsParameterNotes(program: ContainerProgram, design: Architecture): string[] {
  const templates = (program.templates ?? []).filter(([, parts]) => !statesMode(parts));
  return [...new Set(sqlUrlsOf({ ...program, templates }, (id) => componentAt(design, id)))].flatMap(({ id, properties }) => {
    const mode = wireProtocolOf(properties.engine).tlsMode;
    if (!mode?.hasOtherNames) return [];
    return `\`${id}.url\` ends in \`?${mode.parameter}=${mode.values[1]}\`. A driver with another name for it needs that appended, such as \`${id}.url + "?tls=" + ${id}.tls\`.`;
  });
}

function statesMode(parts: readonly unknown[]): boolean {
  return parts.some((part) => typeof part === 'string' && STATED_MODE.test(part));
}

/** The parameter follows the rest of the database's name, and opens the query. */
function inserted(parameter: string, after: readonly VariableTerm[]): VariableTerm[] {
  const [next, ...rest] = after;
  if (next === undefined) return [`?${parameter}`];
  const end = typeof next === 'string' ? next.search(/[^\w./-]/) : -1;
  if (typeof next !== 'string' || end < 0) return [next, ...inserted(parameter, rest)];
  return [`${next.slice(0, end)}?${parameter}${next.slice(end).replace(/^\?/, '&')}`, ...rest];
}
