import manifest from '../../../../package.json' with { type: 'json' };
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import type { Architecture } from '../../../model/index.js';
import { sha256 } from '../output/sha256.js';

/** `PreviousExport.written`. The hash has no defaults, because another build can change them. */
export function stampOf({ name, components, connections, flows, scenarios, expectations }: Architecture): string {
  const written = [
    name,
    components.map((each) => [each.id, each.kind, each.container, Object.entries(each.properties).filter(([key]) => isSet(each, key))]),
    connections.map(({ from, to }) => [from, to]),
    flows.map((flow) => [
      flow.name,
      flow.properties,
      callsIn(flow).map(({ from, to, mode, operation, options }) => [from, to, mode, operation, options]),
    ]),
    scenarios.map(({ events, load }) => [events.map(({ amount, level }) => level ?? amount), load.map(({ factor }) => factor)]),
    expectations.map(({ metric, subject, comparison, limit }) => [metric, subject, comparison, limit]),
  ];
  return `${manifest.version} ${sha256(JSON.stringify(written)).slice(0, 16)}`;
}

/** True if the same version has exported another state of the design. The user then expects other files. */
export function isOnlyEdited(earlier: string | undefined, stamp: string): boolean {
  return earlier !== stamp && earlier?.split(' ')[0] === manifest.version;
}
