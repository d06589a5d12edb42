import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportedStore } from '../../../../catalogue/plan-parts/exported-stores.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { DataLoss } from '../../edits/data-loss.js';
import type { Decisions } from '../../edits/decisions.js';
import { findReplacedCode, markCode, wordsOf, type CodeMark } from '../../edits/replaced-code.js';
import { cacheClass, databaseClass } from './data-stack.js';
import { constructOf } from './managed.js';
import { importOf, type Replacement } from './roles.js';

interface History {
  readonly earlier: PreviousExport;
  /** The stores of the new export. */
  readonly stores: readonly ExportedStore[];
}

type MarkOf = (key: string) => CodeMark | undefined;

const LOSS = {
  message:
    'Its data can be lost: it, its key or its network comes from another construct or major version now. CloudFormation replaces each resource whose logical ID changes.',
  protection:
    'CloudFormation retains it or takes a final snapshot if its deployed construct says so, but the application no longer reaches the data.',
  migration: 'Give its resources their deployed logical IDs with `overrideLogicalId`, and check that `cdk diff` replaces no store.',
};

/** The stores that another construct can destroy, and the entries for the next manifest. */
export function findReplacedStores(
  plan: Plan,
  replacements: readonly Replacement[],
  { earlier, stores }: History,
  decisions: Decisions,
): { losses: DataLoss[]; kept: Pick<PreviousExport, 'constructs'> } {
  const classes = listClasses(plan);
  // The network has the key of every store.
  const carries = (name: string, key: string): boolean => name === 'Network' || name === classes.get(key);
  const markOf: MarkOf = (key) =>
    markCode(replacements.filter(({ name }) => carries(name, key)).map(({ source, version }) => ({ source: importOf(source), version })));
  const deployedMarkOf = readMarks(earlier.constructs ?? []);
  const { components, marks } = findReplacedCode({ before: earlier.stores ?? [], after: stores, deployedMarkOf, markOf }, decisions);
  const constructs = [...marks].map(([key, mark]) => markEntry(key, mark));
  return {
    losses: components.map((component) => ({ component, ...LOSS })),
    kept: constructs.length > 0 ? { constructs } : {},
  };
}

/** The class of the construct of each store, by its key. */
function listClasses({ regions }: Plan): Map<string, string> {
  return new Map<string, string>(
    regions.flatMap(({ databases, caches, managed }) => [
      ...databases.map((each) => [each.origin.key, databaseClass(each)] as const),
      ...caches.map((each) => [each.origin.key, cacheClass(each)] as const),
      ...managed.map((each) => [each.origin.key, constructOf(each)[0]] as const),
    ]),
  );
}

/** An entry of `PreviousExport.constructs`. */
export function markEntry(key: string, mark: CodeMark): string {
  return `${key}=${wordsOf(mark).join('.')}`;
}

function readMarks(entries: readonly string[]): MarkOf {
  const marks = new Map(entries.map((entry) => entry.split(/[=.]/)).map(([key, sources = '', majors]) => [key, { sources, majors }]));
  return (key) => marks.get(key);
}
