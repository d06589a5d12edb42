import { socketLimitOf, socketsOf, pushingServersOf, pushRouteOf } from '../../analysis/compile/index.js';
import { lazy, listed } from '../../base/index.js';
import { advised, formatQuantity, type CallStep } from '../../model/index.js';
import { roundRateUp } from '../../catalogue/contracts/primitives/rate-limit.js';
import { atProperty, setProperty, designRule, type Rule } from '../../catalogue/contracts/rule.js';
import { capacityFor, unitsFor } from '../../catalogue/contracts/reserve.js';
import { busiestShare, causeText, spreadFixes, unevenSpreads } from './saturated-replicas.js';
import { socketReplicaFixes } from '../../analysis/probe/index.js';
import { fanOutOf, pushesIn } from '../../catalogue/contracts/pushes.js';
import { deploymentZonesOf } from '../../catalogue/contracts/deployment/index.js';
import { openingWord } from '../../catalogue/contracts/opening-word.js';

/** Load of the busiest replica, as a multiple of the mean, from which the rule reports it. At 70 % on average that replica is full. */
const UNEVEN = capacityFor(1);

export const longLivedConnectionRules: readonly Rule[] = [
  designRule(
    'load/pinned-connections',
    {
      concern: 'capacity',
      checksLoad: true,
      severity: 'warning',
      solved: true,
      title: 'A few long-lived connections load the replicas unevenly',
      doc: 'gRPC and HTTP/2 send all calls of a process over one connection. A layer-4 balancer, such as a Kubernetes Service, chooses a replica once for each connection, so more replicas stay idle. Balance the requests on layer 7, or open more `connections`. A client that balances by itself, over a headless Service, is a `load_balancer` with `layer: l7` and `time: 0ms`.',
      sources: [
        {
          text: 'RFC 9113, section 9.1: a client should open one HTTP/2 connection to a host',
          url: 'https://www.rfc-editor.org/rfc/rfc9113#section-9.1',
        },
      ],
      fixable: true,
      safe: false,
    },
    (found, context) => {
      for (const spread of unevenSpreads(context)) {
        const { balancer, callee, replicas, pinned } = spread;
        const most = busiestShare(spread);
        const isWeighted = balancer.algorithm === 'weighted_round_robin' && !spread.shares.includes(0);
        if (most * replicas < UNEVEN || isWeighted || !pinned.some(({ connections }) => connections)) continue;
        found(
          atProperty(balancer, 'layer'),
          `${openingWord('one', context.architecture)} of the ${replicas} replicas of ${callee.name} gets ${formatQuantity(most, 'percent')} of the requests: ${causeText(spread, context)}`,
          ...spreadFixes(spread),
        );
      }
    },
  ),
  designRule(
    'load/too-many-sockets',
    {
      concern: 'capacity',
      isOverload: true,
      checksLoad: true,
      restsOn: 'load',
      severity: 'error',
      title: 'The long-lived connections exceed the limit of the component',
      doc: 'A WebSocket or a gRPC channel stays open while it is idle, so the number of users decides, not their requests. A full balancer or server rejects further connections, and with them all requests of these users. The fix leaves 30% of the connections free.',
      sources: [{ text: 'Definition of `protocol` of `call`', url: 'kinds/common.md#call' }],
      fixable: true,
      safe: false,
    },
    (found, context) => {
      const { architecture } = context;
      for (const [id, { holders, wanted, rejected }] of socketsOf(architecture)) {
        const component = context.component(id);
        const limit = component && socketLimitOf(component, architecture);
        if (!component || !limit || rejected === 0) continue;
        const { each, replicas } = limit;
        const names = listed(holders.map((holder) => context.component(holder)?.name ?? holder));
        const accepts = `${formatQuantity(each * (replicas ?? 1), 'number')}${replicas === null || replicas === 1 ? '' : ` with ${replicas} replicas`}`;
        const [more] =
          replicas === null ? [] : socketReplicaFixes(component, unitsFor(wanted, each, deploymentZonesOf(architecture, component).length));
        found(
          atProperty({ component }, limit.property),
          `${component.name} gets ${formatQuantity(wanted, 'number')} long-lived connections from ${names} and accepts ${accepts}: it rejects ${formatQuantity(rejected, 'percent')} of them`,
          more ?? setProperty(component, limit.property, String(roundRateUp(capacityFor(wanted) / (replicas ?? 1)))),
        );
      }
    },
  ),
  designRule(
    'flows/push-without-connection',
    {
      concern: 'validity',
      severity: 'error',
      title: 'A push has more recipients than connections',
      doc: 'A server reaches users only over the connections that they hold to it. Write a `protocol` such as `"websocket"` on their call, and their number as `count` or `clients`. Another component first calls the server that has the connections. Users who are offline need a push provider, which is an `external_service`.',
      sources: [{ text: 'The Arch language: pushes to users', url: 'reference/language.md#pushes-to-users' }],
    },
    (found, { architecture }) => {
      const servers = lazy(() => pushingServersOf(architecture));
      for (const { call } of pushesIn(architecture)) {
        const { connections } = pushRouteOf(call, architecture);
        if (connections === 0)
          found(
            call.source,
            advised(`${call.from} pushes to ${call.to}, who hold no long-lived connection to it`, pushAdvice(call, servers().get(call.to))),
          );
        else if (fanOutOf(call) > connections)
          found(
            call.source,
            `${call.from} pushes to ${formatQuantity(fanOutOf(call), 'number')} of ${call.to}, who hold ${formatQuantity(connections, 'number')} connections`,
          );
      }
    },
  ),
];

function pushAdvice({ from, to }: CallStep, server: string | undefined): string {
  return server
    ? `push from the component that has their connections: \`${from} -> ${server} ~> ${to}: push\``
    : `write \`{ protocol: "websocket" }\` on a call of ${to}`;
}
