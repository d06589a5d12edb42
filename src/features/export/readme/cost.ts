import { runsElsewhere } from '../../../catalogue/aws-plan/aws-part.js';
import { isLeftOut } from '../../../catalogue/aws-plan/deployed/calls.js';
import { costOf } from '../../../catalogue/aws-plan/fixed-cost.js';
import { solvedOnce } from '../edits/solved-as-deployed.js';
import { Entry } from '../../../base/store.js';
import { isKind, type Architecture } from '../../../model/index.js';
import { designWith } from '../../../catalogue/plan/deployed-design.js';
import { withoutNodesValues } from '../../../catalogue/plan/built-part.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { plain, table } from '../output/markdown.js';
import { operatingModelOf } from '../../../catalogue/contracts/deployment/operating-model.js';
import { designedId } from '../../../catalogue/aws-plan/deployed/resources.js';

interface Estimates {
  readonly components: readonly { readonly id: string; readonly usd: number | null; readonly isLowerBound: boolean }[];
  readonly isLowerBound: boolean;
}

/** The costs under load. They are stored, because nothing else in the files needs the solver. */
function estimatesOf(architecture: Architecture): Estimates {
  const ownKinds = architecture.catalogue.kinds.filter(({ builtin }) => !builtin);
  const entry = Entry.of<Estimates>('estimated costs', () => ({ ...architecture, catalogue: ownKinds }));
  const stored = entry?.read();
  if (stored) return stored;
  const solved = solvedOnce(architecture);
  const components = Object.entries(solved.components).map(([id, { metrics }]) => ({
    id,
    usd: metrics.cost?.value ?? metrics.cost?.atLeast ?? null,
    isLowerBound: metrics.cost?.atLeast !== undefined,
  }));
  const estimates = { components, isLowerBound: solved.whole.cost?.value === null };
  entry?.write(estimates);
  return estimates;
}

/** The section of the README on cost: the fixed cost of the export beside the estimate for the design under its load. */
export function costSection(plan: Plan, architecture: Architecture): string {
  const cost = costOf(plan, architecture);
  const fixedCosts = new Map([...cost.components].map(([name, each]) => [designedId(name), each]));
  const asTasks = designWith(architecture, (each) => withoutNodesValues(each, architecture));
  const estimates = estimatesOf(asTasks.changes.length > 0 ? asTasks.architecture : architecture);
  const solved = new Map(estimates.components.map((each) => [each.id, each]));
  const estimated = (component: string): number | null => solved.get(component)?.usd ?? null;
  const unbuilt = new Set(plan.unbuilt?.map(({ component }) => component));
  const onAws = architecture.components
    .filter((each) => !isKind(each, 'region'))
    .filter((each) => !runsElsewhere(each) && !isLeftOut(plan, each) && !unbuilt.has(each.standby?.of ?? each.id))
    .map(({ id }) => id);
  const names = [...new Set([...fixedCosts.keys(), ...onAws.filter((id) => (estimated(id) ?? 0) > 0)])];
  const dollars = (usd: number | null): string => (usd === null ? '' : `$${usd.toFixed(2)}`);
  const bound = (isIncomplete: boolean): string => (isIncomplete ? 'at least ' : '');
  const built = new Set(plan.placements.flatMap((each) => (each.built === null ? [] : designedId(each.origin.component))));
  const selfHosted = architecture.components.flatMap((each) =>
    built.has(each.id) && operatingModelOf(each).offer?.service === null ? each.id : [],
  );
  const rows = names.map((name) => {
    const fixed = fixedCosts.get(name);
    return [
      `\`${name}\``,
      dollars(fixed?.usd ?? null),
      bound(solved.get(name)?.isLowerBound === true) + dollars(estimated(name)) + (selfHosted.includes(name) ? ' self-hosted' : ''),
      plain(fixed?.what.join('; ') ?? ''),
    ];
  });
  const total = names.reduce((sum, name) => sum + (estimated(name) ?? 0), 0);
  const dates =
    cost.dates === null ? '' : cost.dates[0] === cost.dates[1] ? ` of ${cost.dates[0]}` : ` of ${cost.dates[0]} to ${cost.dates[1]}`;
  return [
    '## Monthly cost',
    table(
      ['Component', 'Fixed', 'At the design’s load', 'Fixed items'],
      [
        ...rows,
        [
          '**Total**',
          `**${bound(cost.unpriced.length > 0)}${dollars(cost.usd)}**`,
          `**${bound(estimates.isLowerBound)}${dollars(total)}**`,
          '',
        ],
      ],
    ),
    [
      '- **Fixed**: the resources of this export, whether they are used or not. It excludes requests, traffic, logs, metrics, alarms, backups, the data in buckets, tables and file systems, and discounts.',
      '- **At the design’s load**: the estimate for the design with requests and traffic, without the network, keys and secrets of this export.',
      ...(selfHosted.length === 0
        ? []
        : [
            '- **Self-hosted**: the design runs it on machines of its own. This export builds a managed service instead, which has another price.',
          ]),
      `- **Prices**: on demand in us-east-1, from the price list${dates}. A region of the design can have its own \`prices\`.`,
      ...(cost.unpriced.length === 0 ? [] : [`- **No price in the list**: ${cost.unpriced.map(({ text }) => text).join('; ')}.`]),
    ].join('\n'),
  ].join('\n\n');
}
