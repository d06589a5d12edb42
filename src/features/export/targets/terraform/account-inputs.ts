import { binary, call, not, ref, template } from './syntax/hcl.js';
import { matches, optionalText, unlessNull, type Input } from './input.js';
import type { Scope } from './scope.js';

/** The variables for the rules of an account. All resources must be printed before. */
export function accountInputs(scope: Scope): Input[] {
  const prefix = ref('var.name_prefix');
  const room = scope.prefixRoom;
  return [
    {
      name: 'name_prefix',
      description: `Start of resource names, before the environment. With null, it is ${scope.plan.project}. A later change replaces the resources.`,
      type: 'string',
      default: null,
      validations: unlessNull('name_prefix', [
        {
          condition: binary(matches('^[a-z](-?[a-z0-9])*$', prefix), '&&', not(matches('^internal(-|$)', prefix))),
          message: 'Use lower-case letters, digits and single dashes. Start with a letter, and not with the word internal.',
        },
        {
          condition: binary(call('length', template(prefix, '-', ref('var.environment'))), '<=', room),
          message: `AWS limits the length of names: name_prefix and environment can have ${room - 1} characters together.`,
        },
      ]),
    },
    optionalText(
      'permissions_boundary',
      'ARN of the IAM policy that is the permissions boundary of all roles.',
      '^arn:aws:iam::(\\d{12}|aws):policy/',
      'Use the ARN of an IAM policy.',
    ),
  ];
}
