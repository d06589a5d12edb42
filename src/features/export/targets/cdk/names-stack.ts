import type { ExportFile } from '../../output/files.js';
import { assign, call, constant, GAP, inline, object, path } from './code.js';
import { sourceComment, printStack, tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

/** The stack with the hosted zones. Certificates and DNS records in all regions depend on it. */
export function namesStack(scope: Scope): ExportFile {
  const { domains } = scope.plan;
  const zone = (key: string): string => `${camel(key)}Zone`;
  for (const { origin } of domains) scope.recordConstruct(origin, `${pascal(origin.key)}Zone`);
  return printStack({
    path: 'lib/names-stack.ts',
    name: 'NamesStack',
    description: 'Hosted zones of the domains. Enter the name servers of a new zone, which are in the outputs, at the registrar.',
    props: [['config', 'Config']],
    fields: [['zones', `{ ${domains.map(({ origin }) => `readonly ${camel(origin.key)}: route53.IPublicHostedZone`).join('; ')} }`]],
    types: ['Config', 'route53'],
    modules: new Map([
      ['Config', './config'],
      ['TAGS', './tags'],
      ['tag', './tags'],
      ['hostedZone', './constructs/zone'],
    ]),
    body: [
      ...domains.flatMap(({ origin }) => [
        GAP,
        sourceComment(origin),
        constant(
          zone(origin.key),
          call(
            'hostedZone',
            path('this'),
            `${pascal(origin.key)}Zone`,
            object([
              ['domain', path(`props.config.domains.${camel(origin.key)}`)],
              ['existing', path(`props.config.hostedZones.${camel(origin.key)}`)],
              ['description', `Name servers of ${origin.component}. Enter them at the registrar of the domain.`],
            ]),
          ),
        ),
        tagged(zone(origin.key), origin),
      ]),
      GAP,
      assign('this.zones', inline(domains.map(({ origin }) => [camel(origin.key), path(zone(origin.key))] as const))),
    ],
  });
}
