import { GAP, topBlock } from '../syntax/blocks.js';
import { comment, nested, ref, type Body, type Item } from '../syntax/hcl.js';
import { optionalText, variableBlocks } from '../variables/input.js';
import type { Root } from './root.js';

/** Only the providers use these variables, so they are in the same file. */
export const PROVIDER_INPUTS = [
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
export function providersOf({ plan, home, folder }: Root, previous: readonly string[]): { items: Item[]; providers: string[] } {
  const aliases = new Map(plan.regions.filter((region) => region !== home).map(({ key, code }) => [key, code]));
  const former = new Map(previous.map((each) => each.split('@') as [string, string]).filter(([alias]) => !aliases.has(alias)));
  const blocks = [
    ...plan.regions.flatMap(({ origin, key, code }) =>
      provider(origin ? `${origin.component}, ${origin.file}` : 'The design has no region.', aliases.has(key) ? key : undefined, code),
    ),
    ...[...former].flatMap(([alias, code]) => provider('For the resources of an earlier export.', alias, code)),
  ];
  const variables = variableBlocks(PROVIDER_INPUTS);
  return {
    // Owners append their own providers, where a new block would conflict with them.
    items: folder.exposes('*') ? [...blocks, ...variables] : [...variables, ...blocks],
    providers: [...aliases, ...former].map((each) => each.join('@')),
  };
}

function provider(heading: string, alias: string | undefined, code: string): Item[] {
  const role = topBlock(
    'dynamic',
    ['assume_role'],
    [['for_each', ref('var.assume_role_arn[*]')], nested('content', [['role_arn', ref('assume_role.value')]])],
  );
  const tags = nested('default_tags', [['tags', ref('local.default_tags')]]);
  const body: Body = [['alias', alias], ['region', code], null, ['allowed_account_ids', ref('var.account_id[*]')], role, tags];
  return [GAP, comment(heading), topBlock('provider', ['aws'], body)];
}
