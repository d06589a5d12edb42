import { callGuardsOf, hasSeveralClients } from '../../analysis/compile/index.js';
import { callsByCallee } from '../../catalogue/contracts/call-graph.js';
import type { CallRow } from '../../catalogue/contracts/call-table.js';
import { breakerRole } from '../../catalogue/contracts/primitives/guard-roles.js';
import { designRule, type Rule } from '../../catalogue/contracts/rule.js';
import { formatQuantity } from '../../model/index.js';
import { hangingTriesPerHolder } from '../../queueing/network/guard-scope.js';
import { guardLoadOf } from '../fixes/candidates/guard-load.js';
import { withAssumedClients } from './assumed-clients.js';

export const idleBreaker: Rule = designRule(
  'flows/idle-breaker',
  {
    concern: 'reliability',
    severity: 'warning',
    solved: true,
    title: 'A circuit breaker gets too few calls to open',
    doc: 'A breaker stays closed until its `window` has `min_calls` calls, even when all of them fail. The default is 20. Resilience4j calls this `minimumNumberOfCalls`, Hystrix `requestVolumeThreshold`, and Polly `MinimumThroughput`. Each process or client counts its own calls. The rule takes the mean load with its retries while the callee hangs, so a burst or quick errors can still open the breaker.',
    sources: [{ text: 'Polly, “Circuit breaker resilience strategy”', url: 'https://www.pollydocs.org/strategies/circuit-breaker' }],
  },
  (found, context) => {
    const { architecture, compiled } = context;
    const { network, builder } = compiled;
    if (!network.breakers) return;
    const guarded = [...callsByCallee(architecture)].flatMap(([to, rows]) =>
      rows.flatMap((row) => {
        const breaker = network.breakers?.[callGuardsOf(row.call, builder).breaker ?? builder.lookup(row.call.from, breakerRole(to)) ?? -1];
        return breaker ? { breaker, row } : [];
      }),
    );
    for (const [{ window, minimum }, own] of Map.groupBy(guarded, ({ breaker }) => breaker)) {
      const call = own[0]?.row.call;
      if (!call) continue;
      const load = guardLoadOf(
        call,
        own.map(({ row }) => row.call),
        context,
      );
      const calls = window * hangingTriesPerHolder(load);
      if (calls === 0 || calls >= minimum || own.some(({ row }) => triesOf(row) * Math.max(1, row.times) >= minimum)) continue;
      const holders = hasSeveralClients(call.from, architecture) ? 'clients' : 'processes';
      const scope = load.holders > 1 ? `, in each of ${formatQuantity(load.holders, 'number')} ${holders}` : '';
      found(
        call.written?.find(({ name }) => name === 'circuit_breaker')?.source ?? call.source,
        withAssumedClients(
          `The circuit breaker of ${call.from} -> ${call.to} needs ${minimum} calls within ${formatQuantity(window, 'duration')} to open, and gets about ${formatQuantity(calls, 'number', 2)} in an outage${scope}: lower \`min_calls\`, or raise \`window\``,
          call.from,
          architecture,
        ),
      );
    }
  },
);

const triesOf = ({ call }: CallRow): number => 1 + (call.options.retries ?? 0);
