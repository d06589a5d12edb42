// Finds a program whose `env` takes the address of a store without the password, the TLS mode or the application name that it demands.
import type { ContainerProgram } from '../../../../catalogue/contracts/program.js';
import { componentAt, viewOf } from '../../../../catalogue/contracts/view.js';
import { wireProtocolOf } from '../../../../catalogue/kinds/wire-protocols.js';
import { serverOf } from '../../../../catalogue/plan/program-faults.js';
import { caused, type NoteText } from '../../../../catalogue/plan-parts/note.js';
import { attributesOf, referencesOf, type Attribute, type Component } from '../../../../model/index.js';
import { clientWarnings } from './client-demands.js';
import { variableName } from './contract.js';
import { generatedVariable, type Site } from './references.js';

const ADDRESSES: readonly Attribute[] = ['host', 'address', 'read_address', 'stream'];
const TLS_NAME = /ssl|tls/i;
const TLS_TEXT = /ssl|tls|encrypt=|\b(?:https|rediss|amqps|\w+\+s):/i;

/** One warning for each such attribute, and for each URL that its client refuses. `readsSecrets` is for a program that fetches its passwords itself. */
export function connectionWarnings(id: string, program: ContainerProgram, site: Site, { readsSecrets = false } = {}): NoteText[] {
  const component = componentAt(site.design, id);
  const hasOwnTls = component !== null && viewOf<'app_server'>(component).built_in_tls === true;
  const hasTls = (callee: Component): boolean => generatedVariable(callee, 'tls', site) !== undefined;
  return [...omittedAttributes(program, site, { readsSecrets, hasOwnTls }), ...clientWarnings(id, program, site.design, hasTls)];
}

function omittedAttributes(program: ContainerProgram, site: Site, { readsSecrets = false, hasOwnTls = false }): NoteText[] {
  const { design } = site;
  const uses = (program.templates ?? []).flatMap(([name, template]) =>
    referencesOf(template).flatMap(({ component, attribute }) => {
      const callee = componentAt(design, component);
      return callee ? { name, template, callee, server: serverOf(callee, design), attribute } : [];
    }),
  );
  return [...new Set(uses.map(({ server }) => server))].flatMap((server) => {
    const own = uses.filter((use) => use.server === server);
    const address = own.find(({ attribute }) => ADDRESSES.includes(attribute));
    if (!address) return [];
    const { name, callee, attribute: taken } = address;
    const known = attributesOf(callee.lineage, server.properties.engine);
    const lacks = (attribute: Attribute, ...others: Attribute[]): boolean =>
      known.includes(attribute) &&
      generatedVariable(callee, attribute, site) !== undefined &&
      !own.some((use) => [attribute, 'url', ...others].includes(use.attribute));
    const start = `\`${name}\` has \`${callee.id}.${taken}\`, but no variable of its \`env\``;
    const hasTlsText = own.some(({ template }) => template.some((part) => typeof part === 'string' && TLS_TEXT.test(part)));
    const url = known.includes('url') && !readsSecrets ? ` \`${callee.id}.url\` has the login and the TLS mode.` : '';
    const warnings: NoteText[] = [];
    if (!readsSecrets && lacks('password'))
      warnings.push(
        caused(
          { type: 'variable', callee: callee.id, attribute: 'password' },
          `${start} has the password, without which \`${callee.id}\` refuses the program. Add \`${callee.id}.password\` under the name that the image reads.${url}`,
        ),
      );
    if (lacks('tls', 'tls_mode') && !hasOwnTls && !hasTlsText && !hasTlsSetting(program, name, server))
      warnings.push(tlsWarning(start, callee, server, url));
    if (lacks('application'))
      warnings.push(
        caused(
          { type: 'variable', callee: callee.id, attribute: 'application' },
          `${start} has the application name. The Kinesis Client Library may create its tables only under that name. Add \`${callee.id}.application\` under the name that the image reads.`,
        ),
      );
    return warnings;
  });
}

/** True for a text such as `DB_SSL: "true"` beside `DB_HOST`, or for the variable of the engine's own clients. */
function hasTlsSetting({ env }: ContainerProgram, addressName: string, { properties }: Component): boolean {
  const start = variableName(addressName.split('_')[0] ?? '', '');
  const usual = wireProtocolOf(properties.engine).tlsMode?.variable;
  return env.some(([name]) => name === usual || (name.toUpperCase().startsWith(start) && TLS_NAME.test(name)));
}

function tlsWarning(start: string, { id }: Component, { properties }: Component, url: string): NoteText {
  const mode = wireProtocolOf(properties.engine).tlsMode;
  const name = mode?.variable;
  const attribute = mode ? 'tls_mode' : 'tls';
  const flags = mode ? `\`${id}.tls_mode\` or \`${id}.tls\`` : `\`${id}.tls\``;
  const advice =
    name === undefined
      ? `Add ${flags} under the name that the image reads.`
      : `Add \`${name}: ${id}.tls_mode\`, or else \`${id}.tls\` under the name that the image reads.`;
  return caused(
    { type: 'variable', callee: id, attribute, ...(name !== undefined && { name }) },
    `${start} turns on TLS. \`${id}\` refuses a client that connects without it. ${advice}${url} If the image turns on TLS itself, write \`built_in_tls: on\`.`,
  );
}
