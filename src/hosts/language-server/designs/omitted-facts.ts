import { listed } from '../../../base/index.js';
import { resolvedFactsOf, roundedFactsOf, type FactOrigin } from '../../../catalogue/kinds/resolved-facts.js';
import type { Architecture, Component } from '../../../model/index.js';

const ORIGINS: Readonly<Record<Exclude<FactOrigin, 'written'>, string>> = {
  region: 'From its AWS region',
  provider: 'From its provider',
  host: 'From its host',
  kind: 'From its kind',
  engine: 'From its engine',
  standby: 'From the standby of its managed service',
  'dead-letters': 'From the dead-letter queue that the export adds',
  consumers: 'From its consumers',
  content: 'From the size of the responses that it serves',
  'rate-limit': 'From its rate limit',
  service: 'Billed and exported with',
};

/** The facts that a component does not state, with their origins, in Markdown. Empty without any. */
export function omittedFactsText(component: Component, architecture: Architecture): string {
  return [...Map.groupBy([...resolvedFactsOf(component, architecture), ...roundedFactsOf(component)], ({ origin }) => origin)]
    .flatMap(([origin, facts]) =>
      origin === 'written' ? [] : `${ORIGINS[origin]}: ${listed(facts.map(({ property, text }) => `\`${property}: ${text}\``))}.`,
    )
    .join(' ');
}
