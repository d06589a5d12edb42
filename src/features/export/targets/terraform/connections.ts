// The inputs for the components that the module only connects to, and the values that callers take from them.
import { connectedAt } from '../../../../catalogue/aws-resources/connected.js';
import { descriptionText } from '../../../../catalogue/aws-resources/texts.js';
import type { ConnectedPlan, Dependency, Origin, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { variableName } from '../../programs/application/contract.js';
import { connectedCallees, getsSecretOf, connectionsOf, leftOutCalls } from '../aws-parts/connections/inputs.js';
import { filled, KEY, secretField, wayTo, keyUse } from '../../programs/application/connection-fields.js';
import { binary, call, choice, object, ref, template, type Expression } from './syntax/hcl.js';
import { matches, type Input } from './input.js';
import type { Scope } from './scope.js';

interface Caller {
  readonly origin?: Origin;
  readonly calls?: readonly Dependency[];
}

/** The name of an input, and of the output that fits it. */
export function connectionName(key: string): string {
  return `${key}_connection`;
}

export function given(key: string, field: string): Expression {
  return ref(`var.${connectionName(key)}.${field}`);
}

/** A field of the input for a component, or else this attribute of its resource. */
export function givenOr(region: RegionPlan, key: string, field: string, attribute: string): Expression {
  return connectedAt(region, key) ? given(key, field) : ref(attribute);
}

/** The issuer of the tokens of a user pool. */
export function issuerOf(region: RegionPlan, key: string): Expression {
  if (!connectedAt(region, key)) return template('https://', ref(`aws_cognito_user_pool.${key}.endpoint`));
  return template(`https://cognito-idp.${region.code}.amazonaws.com/`, given(key, 'user_pool_id'));
}

export function connectionInputs(plan: Plan): Input[] {
  return connectionsOf(plan).map(({ key, description, system, fields }): Input => {
    const name = connectionName(key);
    const required = fields.filter(({ isOptional }) => !isOptional);
    const needsPort = {
      condition: choice(binary(given(key, 'address'), '==', ''), binary(given(key, 'cidr'), '==', ''), true),
      message: `${name}.cidr needs the port in ${name}.address.`,
    };
    return {
      name,
      description: system === null ? description : `${description} Pass the output of the same name.`,
      type: call(
        'object',
        object(fields.map((field) => [field.name, field.isOptional ? call('optional', ref('string'), '') : ref('string')])),
      ),
      ...(required.length > 0 ? { example: object(required.map((field) => [field.name, field.example])) } : { default: object([]) }),
      // The values of another system come from its resources.
      validations: [
        ...(system === null ? fields : []).map((field) => ({
          condition: matches(field.pattern, given(key, field.name)),
          message: `Set ${name}.${field.name} to a value such as ${field.example}.`,
        })),
        ...(fields.some((field) => field.name === 'cidr') ? [needsPort] : []),
      ],
    };
  });
}

function valueOf({ origin }: ConnectedPlan, text: string): Expression | string {
  const [first = '', ...rest] = filled(text, (field) => given(origin.key, field));
  return rest.length === 0 ? first : template(first, ...rest);
}

export function connectedVariables(region: RegionPlan, caller: Caller): { name: string; value: Expression | string }[] {
  return connectedCallees(region, caller).flatMap((callee) =>
    wayTo(callee).variables.map(([end, text]) => ({ name: variableName(callee.origin.variablePrefix, end), value: valueOf(callee, text) })),
  );
}

export function connectedSecrets(region: RegionPlan, caller: Caller): { name: string; arn: Expression }[] {
  return connectedCallees(region, caller)
    .filter((callee) => getsSecretOf(caller, callee))
    .flatMap((callee) =>
      wayTo(callee).secrets.map((end) => ({
        name: variableName(callee.origin.variablePrefix, end),
        arn: given(callee.origin.key, secretField(end)),
      })),
    );
}

/** The ARNs for permissions; undefined for a resource of the module. */
export function connectedArns(region: RegionPlan, key: string): (Expression | string)[] | undefined {
  const callee = connectedAt(region, key);
  return callee && wayTo(callee).arns.map((text) => valueOf(callee, text));
}

/** The KMS keys of a caller for its secrets or for the data of its callees: `own`, and those of the inputs. */
export function keysOf(region: RegionPlan, caller: Caller, use: 'secrets' | 'data', own: Expression): Expression | Expression[] {
  const others = connectedCallees(region, caller).filter((callee) => keyUse(wayTo(callee)) === use);
  return others.length === 0 ? [own] : call('compact', [own, ...others.map(({ origin }) => given(origin.key, KEY))]);
}

export function printLeftOutRules(scope: Scope, region: RegionPlan): void {
  for (const { caller, callee } of leftOutCalls(region)) {
    const cidr = given(callee.key, 'cidr');
    const address = given(callee.key, 'address');
    const port = call('regex', '[0-9]+$', address);
    scope.about(caller);
    scope.resource(
      'security.tf',
      'aws_vpc_security_group_egress_rule',
      `${caller.key}_to__${callee.key}`,
      [
        ['count', choice(binary(cidr, '==', ''), 0, 1)],
        null,
        ['security_group_id', ref(`aws_security_group.${caller.key}.id`)],
        ['description', descriptionText(`${caller.component} calls ${callee.component}`)],
        ['ip_protocol', 'tcp'],
        ['from_port', port],
        ['to_port', port],
        ['cidr_ipv4', cidr],
        null,
        ['tags', scope.tags(caller)],
      ],
      region,
    );
  }
}
