// Common clients that refuse the plain URL of a store: Celery at Redis with TLS, and JDBC.
import type { ContainerProgram } from '../../../../catalogue/contracts/program.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { wireProtocolOf } from '../../../../catalogue/kinds/wire-protocols.js';
import { serverOf } from '../../../../catalogue/plan/program-faults.js';
import { isKind, referencesOf, type Architecture, type Component } from '../../../../model/index.js';

/** Every version of Celery and Kombu takes this spelling. redis-py takes only `required`, so other variables do not get it. */
export const CELERY_PARAMETER = 'ssl_cert_reqs=CERT_REQUIRED';

const CELERY = /celery/i;
const BROKER_OR_BACKEND = /BROKER|RESULTS?_(?:BACKEND|URL)/i;

function showsCelery({ name, written }: Component): boolean {
  return CELERY.test(name) || written.some((each) => ['technology', 'command', 'env'].includes(each.name) && CELERY.test(each.text));
}

export function isRedis(callee: Component, design: Architecture): boolean {
  return wireProtocolOf(serverOf(callee, design).properties.engine).urlSchemes?.[0] === 'redis';
}

/** True for the variable of Celery's broker or result backend. A program that only sends tasks seldom shows Celery itself. */
export function isCeleryVariable(name: string, design: Architecture): boolean {
  if (CELERY.test(name)) return /BROKER|BACKEND|RESULT/i.test(name);
  return BROKER_OR_BACKEND.test(name) && design.components.some(showsCelery);
}

/** The warnings for the URLs that the export cannot complete. `hasTls` tells the callees that demand TLS. */
export function clientWarnings(
  id: string,
  program: ContainerProgram,
  design: Architecture,
  hasTls: (callee: Component) => boolean,
): string[] {
  const uses = (program.templates ?? []).flatMap(([name, template]) =>
    referencesOf(template).flatMap(({ component, attribute }) => {
      const callee = componentAt(design, component);
      return callee ? { name, callee, attribute, text: template.filter((part) => typeof part === 'string').join('') } : [];
    }),
  );
  const jdbc = uses
    .filter(({ callee, attribute }) => attribute === 'url' && isKind(callee, 'sql_database'))
    .filter(({ name, text }) => /^SPRING_DATASOURCE_URL$|JDBC/i.test(name) || text.startsWith('jdbc:'))
    .flatMap(({ name, callee: { id: db, properties }, text }) => {
      const scheme = wireProtocolOf(properties.engine).urlSchemes?.[0];
      // Connector/J takes a login in the URL.
      if (scheme === undefined || (scheme === 'mysql' && text.startsWith('jdbc:'))) return [];
      const mode = scheme === 'mysql' ? 'sslMode' : 'sslmode';
      return `\`${name}\` has \`${db}.url\`, which JDBC refuses. Write \`"jdbc:${scheme}://" + ${db}.address + "/" + ${db}.database + "?${mode}=" + ${db}.tls_mode\`, and give \`${db}.user\` and \`${db}.password\` their own variables.`;
    });
  const redis = uses.filter(({ callee }) => isRedis(callee, design) && hasTls(callee));
  const isComplete = redis.some(
    ({ name, attribute, text }) => (attribute === 'url' && isCeleryVariable(name, design)) || text.includes('ssl_cert_reqs='),
  );
  const [first] = redis;
  const component = componentAt(design, id);
  if (!first || isComplete || !component || !showsCelery(component)) return jdbc;
  const url = `${first.callee.id}.url`;
  return [
    ...jdbc,
    `Celery refuses a result backend at \`rediss://\` without \`ssl_cert_reqs\`. If \`${first.name}\` leads to one, add \`CELERY_RESULT_BACKEND: ${url}\`, which gets that parameter, or write \`${url} + "?ssl_cert_reqs=required"\`.`,
  ];
}
