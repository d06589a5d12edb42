/** The security group of a component, and the input `calls`. Both rules of a connection are in the module of its caller. */
import { groupBy } from '../../../../../base/index.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { ref, type Block, type Expression } from '../syntax/hcl.js';
import type { Call, Calls } from './call.js';
import { inputsOf } from './library.js';
import { at, mapOf, plain, record, textOf } from './printed.js';

const [INGRESS, EGRESS] = ['aws_vpc_security_group_ingress_rule', 'aws_vpc_security_group_egress_rule'];

function groupModule({ role }: Call): { module: string } {
  return { module: role === 'function' || role === 'gateway' ? 'security_group[0]' : 'security_group' };
}

/** `port` is that of the output `endpoint`. */
export function takeGroup(of: Call, port?: number): void {
  of.take(`aws_security_group.${of.id}`, 'this', { id: 'endpoint.security_group_id' }, groupModule(of));
  if (port !== undefined) of.calls.ports.set(of.id, port);
}

/** Passes the rules to the calls of all components, which must have taken their groups. */
export function passConnections(calls: Calls): void {
  const rules = [...calls.blocks.values()].filter((each) => [INGRESS, EGRESS].includes(each.labels[0] ?? '') && !at(each, 'count'));
  const byGroup = groupBy(rules, (rule) => `${rule.labels[0] ?? ''} ${textOf(at(rule, 'security_group_id'))}`);
  for (const caller of calls.all.filter(({ role }) => inputsOf(role).has('calls'))) {
    const group = `aws_security_group.${caller.id}.id`;
    const take = (rule: Block, label: string): unknown => caller.take(rule.labels.join('.'), label, {}, groupModule(caller));
    const callees = (byGroup.get(`${EGRESS} ${group}`) ?? []).flatMap((rule): [string, Expression][] => {
      const [port, cidr, other] = [at(rule, 'from_port'), at(rule, 'cidr_ipv4'), at(rule, 'referenced_security_group_id')];
      const callee = (rule.labels[1] ?? '').slice(`${caller.id}_to_`.length);
      const opposite = byGroup
        .get(`${INGRESS} ${textOf(other)}`)
        ?.find((each) => textOf(at(each, 'referenced_security_group_id')) === group && plain(at(each, 'from_port')) === plain(port));
      // The module tells a group from a CIDR block during the plan, so a computed block stays in the root.
      if (!opposite && cidr?.is !== 'literal') return [];
      const name = opposite ? callee : kebab(callee);
      for (const side of opposite ? [rule, opposite] : [rule]) take(side, `call["${name}"]`);
      if (caller.role === 'service' && name === 'internet-443') return [];
      const isEndpoint = textOf(other) === `aws_security_group.${callee}.id` && String(calls.ports.get(callee)) === plain(port);
      return [
        [
          name,
          isEndpoint
            ? ref(`module.${calls.labelOf(callee)}.endpoint`)
            : record({ port, cidr, security_group_id: other, tags: at(opposite, 'tags') }),
        ],
      ];
    });
    const open = inputsOf(caller.role).has('public_ports')
      ? (byGroup.get(`${INGRESS} ${group}`) ?? []).filter((rule) => plain(at(rule, 'cidr_ipv4')) === '0.0.0.0/0')
      : undefined;
    for (const rule of open ?? []) take(rule, `public["${plain(at(rule, 'from_port'))}"]`);
    caller.pass({ public_ports: open?.flatMap((rule) => at(rule, 'from_port') ?? []), calls: mapOf(callees) });
  }
}
