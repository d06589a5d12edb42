// The one owner of the question what keeps a design from running on AWS. It reads the typed causes of the consequences that fail `--strict`.
import { isBudget } from '../../catalogue/aws-plan/budget.js';
import type { NoteCause } from '../../catalogue/plan-parts/note-cause.js';
import type { Architecture } from '../../model/index.js';
import type { ConsequenceCause } from '../export/judgement/differences/consequence-cause.js';
import { blockingOf, type Consequence } from '../export/judgement/differences/consequence.js';
import type { Exported } from '../export/judgement/draft.js';
import { obstacleWords } from './wording.js';

export interface ExportObstacle {
  /** It stays the same when an edit moves the obstacle or changes its numbers. */
  readonly id: string;
  /** Its own cause, and then those that follow from it. Empty for an obstacle outside of the design. */
  readonly causes: readonly ConsequenceCause[];
  /** Names are between backticks. */
  readonly title: string;
  /** Whole sentences. */
  readonly reason: string;
  /** The text to write when no edit passes its test. Null when the reason has it. */
  readonly advice: string | null;
}

/** The causes that only a judgement as deployed finds, in the order of their repair. An edit for any other cause changes their numbers. */
const JUDGED: readonly ConsequenceCause['type'][] = [
  'manual promotion',
  'overlapping runs',
  'overload',
  'lost requests',
  'verdict',
  'cost',
];

/** True for an obstacle that the files of an export do not show. */
export function needsJudgement({ causes: [cause] }: ExportObstacle): boolean {
  return cause !== undefined && JUDGED.includes(cause.type);
}

type Differences = Pick<Exported, 'consequences' | 'warnings'>;

/** These stop most programs. They do not fail `--strict`, because some programs run all the same. */
const LIKELY: readonly NoteCause['type'][] = ['health path', 'variable', 'read-only root', 'unstated', 'schema', 'task command'];

/** True for an obstacle that asks for a text which no edit can know. */
export function needsOwnText({ causes: [cause] }: ExportObstacle): boolean {
  return cause?.type === 'warning' && cause.note.cause?.type === 'task command';
}

function stoppingOf(exported: Differences): Consequence[] {
  const likely = exported.warnings.filter(({ cause }) => cause && LIKELY.includes(cause.type));
  return [
    // A skipped judgement is no property of the design.
    ...blockingOf(exported).filter(({ about, cause }) => about !== 'unknown' || cause),
    ...likely.map((note): Consequence => ({
      about: 'flow',
      harm: note.harm ?? 'outage',
      cause: { type: 'warning', note },
      message: `\`${note.component}\`: ${note.message}`,
      isBlocking: false,
    })),
  ];
}

/** The obstacles of one or more exports of a design, in the order of their repair. */
export function exportObstaclesOf(design: Architecture, ...exports: readonly Differences[]): ExportObstacle[] {
  const all = [...new Map(exports.flatMap(stoppingOf).map((each) => [each.message, each])).values()];
  const rootOf = (consequence: Consequence): Consequence => {
    const { cause } = consequence;
    const origin = cause && all.find((other) => other.cause && followsFrom(cause, other.cause, design));
    return origin ? rootOf(origin) : consequence;
  };
  const rank = ({ causes: [cause] }: ExportObstacle): number => (cause ? JUDGED.indexOf(cause.type) : -1);
  return [...Map.groupBy(all, (each) => idOf(rootOf(each)))]
    .map(([id, group]): ExportObstacle => {
      const ordered = group.toSorted((a, b) => Number(rootOf(b) === b) - Number(rootOf(a) === a));
      return { id, causes: ordered.flatMap(({ cause }) => cause ?? []), ...obstacleWords(ordered, design) };
    })
    .sort((a, b) => rank(a) - rank(b));
}

/** True when the edit for `origin` also removes `result`. The relation has no cycle. */
function followsFrom(result: ConsequenceCause, origin: ConsequenceCause, design: Architecture): boolean {
  if (result.type === 'verdict') {
    const expectation = result.scenario === null ? design.expectations[result.index] : undefined;
    return origin.type === 'cost' && expectation !== undefined && isBudget(expectation);
  }
  if (result.type === 'protection') return origin.type === 'left out' && result.components.every((id) => id === origin.component);
  if (result.type === 'left out') {
    const { component, notes } = result;
    if (origin.type === 'warning') return origin.note.component === component;
    return origin.type === 'call' && (origin.callers.includes(component) || notes.some(({ lacks }) => lacks === origin.to));
  }
  if (result.type !== 'call' || origin.type !== 'warning' || origin.note.component !== result.from) return false;
  const { lacks, cause } = origin.note;
  return lacks === undefined
    ? cause !== undefined && ['listener rule', 'route', 'origin', 'event'].includes(result.lack)
    : lacks === result.to;
}

function idOf({ cause, message }: Consequence): string {
  if (!cause) return message;
  switch (cause.type) {
    case 'call':
      return cause.lack === 'entry' ? `entry ${cause.to}` : `call ${cause.from} ${cause.to}${cause.lack === 'cookie' ? ' cookie' : ''}`;
    case 'backup copy':
      return `backup copy ${cause.store}`;
    case 'protection':
      return `protection ${cause.name} ${cause.components.join(' ')}`;
    case 'warning': {
      const { component, lacks, cause: own } = cause.note;
      return `warning ${component} ${lacks ?? (own ? Object.values(own).join(' ') : cause.note.message)}`;
    }
    case 'verdict':
      return `verdict ${cause.scenario ?? ''} ${cause.index}`;
    case 'lost requests':
      return `lost requests ${cause.flow}`;
    case 'cost':
      return 'cost';
    default:
      return `${cause.type} ${cause.component}`;
  }
}
