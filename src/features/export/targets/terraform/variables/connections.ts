// The variables for the components that the export only connects to.
import { connectedAt } from '../../../../../catalogue/aws-resources/connected.js';
import type { Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { connectionsOf } from '../../aws-parts/connections/inputs.js';
import { binary, call, choice, object, ref, type Expression } from '../syntax/hcl.js';
import { matches, type Input } from './input.js';

/** The name of an input, and of the output that fits it. */
export function connectionName(key: string): string {
  return `${key}_connection`;
}

export function connectionField(key: string, field: string): Expression {
  return ref(`var.${connectionName(key)}.${field}`);
}

export function connectionInputs(plan: Plan): Input[] {
  return connectionsOf(plan).map(({ key, description, system, fields }): Input => {
    const name = connectionName(key);
    const required = fields.filter(({ isOptional }) => !isOptional);
    const needsPort = {
      condition: choice(binary(connectionField(key, 'address'), '==', ''), binary(connectionField(key, 'cidr'), '==', ''), true),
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
          condition: matches(field.pattern, connectionField(key, field.name)),
          message: `Set ${name}.${field.name} to a value such as ${field.example}.`,
        })),
        ...(fields.some((field) => field.name === 'cidr') ? [needsPort] : []),
      ],
    };
  });
}

/** A field of the variable for a component, or else the value of the built one. */
export function connectedOr(region: RegionPlan, key: string, field: string, built: Expression): Expression {
  return connectedAt(region, key) ? connectionField(key, field) : built;
}
