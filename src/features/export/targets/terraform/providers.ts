import { homeOf, type Plan } from '../../../../catalogue/aws-resources/plan.js';
import { block, comment, nested, ref, type Body, type Item } from './syntax/hcl.js';
import { optionalText, variableBlocks } from './input.js';
import { hasAccountInputs } from '../../../../catalogue/aws-plan/network-needs.js';

/** Only the providers use these variables, so they are in the same file. */
const INPUTS = [
  optionalText(
    'account_id',
    'ID of the only AWS account to which this can be applied. With null, any account is allowed.',
    '^\\d{12}$',
    'The ID of an account has 12 digits.',
  ),
  optionalText(
    'assume_role_arn',
    'ARN of the IAM role that Terraform assumes. With null, it uses your credentials directly.',
    '^arn:aws:iam::\\d{12}:role/',
    'Use the ARN of an IAM role.',
  ),
];

/**
 * The provider blocks, and their aliases for the next export, as `ALIAS@REGION`. Those of earlier exports stay, because Terraform rejects a plan
 * while the state has a resource without its provider.
 */
export function providersOf(plan: Plan, previous: readonly string[]): { readonly items: Item[]; readonly providers: string[] } {
  const home = homeOf(plan);
  const aliases = new Map(plan.regions.filter((region) => region !== home).map(({ key, code }) => [key, code]));
  const former = new Map(previous.map((each) => each.split('@') as [string, string]).filter(([alias]) => !aliases.has(alias)));
  const hasInputs = hasAccountInputs(plan);
  return {
    items: [
      ...plan.regions.flatMap(({ origin, key, code }) =>
        provider(
          origin ? `${origin.component}, ${origin.file}` : 'The design has no region.',
          aliases.has(key) ? key : undefined,
          code,
          hasInputs,
        ),
      ),
      ...[...former].flatMap(([alias, code]) => provider('For the resources of an earlier export.', alias, code, hasInputs)),
      ...variableBlocks(hasInputs ? INPUTS : []),
    ],
    providers: [...aliases, ...former].map((each) => each.join('@')),
  };
}

function provider(heading: string, alias: string | undefined, code: string, hasInputs: boolean): Item[] {
  const tags = nested('default_tags', [['tags', ref('local.default_tags')]]);
  const role = block(
    'dynamic',
    ['assume_role'],
    [['for_each', ref('var.assume_role_arn[*]')], nested('content', [['role_arn', ref('assume_role.value')]])],
  );
  const account: Body = hasInputs ? [null, ['allowed_account_ids', ref('var.account_id[*]')], { is: 'block', block: role }] : [];
  return [
    { is: 'gap' },
    comment(heading),
    { is: 'block', block: block('provider', ['aws'], [['alias', alias], ['region', code], ...account, tags]) },
  ];
}
