// The words for trials and their cells, which the rows and the view share.
import { withFullStop } from '../../../../analysis/judge/index.js';
import { capitalise, listed, shortList } from '../../../../base/index.js';
import { formatQuantity } from '../../../../model/index.js';
import { isHarmfulCell, type FaultCell, type FaultRow, type HarmfulCell } from '../../table/fault-table.js';

/** The ratio of failed requests from which a flow is called down. */
const TOTAL = 0.9;
const MOST_NAMES = 4;

export function isTotal({ outcome, share = 1 }: HarmfulCell): boolean {
  return outcome === 'down' && share >= TOTAL;
}

export function shareText(ratio: number): string {
  if (ratio > 0 && ratio < 0.01) return '<1%';
  return ratio > 0.99 && ratio < 1 ? '>99%' : `${Math.round(100 * ratio)}%`;
}

export function durationText(seconds: number): string {
  return seconds < 1 ? formatQuantity(seconds, 'duration', 2) : formatQuantity(Math.round(seconds), 'duration');
}

export function codeNames(names: readonly string[]): string {
  const all = [...new Set(names)].map((name) => `\`${name}\``);
  return all.length > MOST_NAMES ? shortList(all, MOST_NAMES - 1) : listed(all);
}

export function cellSentence(cell: FaultCell): string {
  const flow = `\`${cell.flow}\``;
  if (!isHarmfulCell(cell)) return cell.outcome === 'ok' ? `${flow} is served` : `${flow} is not measured: ${cell.reason}`;
  const { outcome, seconds, share = 1, delay } = cell;
  const end =
    seconds === null
      ? 'does not recover'
      : `recovers ${cell.isAtLeast ? 'after more than' : cell.isAtMost ? 'within' : 'in'} ${durationText(seconds)}`;
  if (outcome === 'down' && share === 0) return `${flow} is overloaded, and it ${end}`;
  if (outcome === 'down') return `${shareText(share)} of the requests of ${flow} fail or get no answer, and it ${end}`;
  const late = delay === undefined ? 'late' : `up to ${durationText(delay)} late`;
  return `The ${outcome === 'slow' ? 'answers' : 'messages'} of ${flow} are ${late}, and it ${end}`;
}

/** `` stops `a` and `b`, and delays `c` ``. It is empty without cells. */
export function effectText(cells: readonly HarmfulCell[]): string {
  const verbOf = (cell: HarmfulCell): string => {
    if (cell.outcome === 'down') return isTotal(cell) ? 'stops' : cell.share === 0 ? 'overloads' : 'fails part of';
    return cell.outcome === 'slow' ? 'slows' : 'delays';
  };
  const parts = ['stops', 'fails part of', 'overloads', 'slows', 'delays'].flatMap((verb) => {
    const flows = [...new Set(cells.filter((cell) => verbOf(cell) === verb).map(({ flow }) => flow))];
    return flows.length > 0 ? `${verb} ${codeNames(flows)}` : [];
  });
  return parts.length === 2 ? parts.join(', and ') : listed(parts);
}

/** The part of the id of a trial after its subject: the number of a zone, the role of a machine, or the dependency of a restart. */
export function trialVariantOf({ id, type, subject }: FaultRow): string {
  return id.slice(type.length + subject.length + 2);
}

/** True for the loss of a component without parts, such as a link. */
export function isWholeLoss({ type, fault, subject }: FaultRow): boolean {
  return type === 'machine' && fault === `fail ${subject}`;
}

/** `` a lost machine of `db` ``, `` a hang of `db` for 1m ``. */
export function faultName(trial: FaultRow): string {
  const { type, subject, seconds } = trial;
  const [name, variant] = [`\`${subject}\``, trialVariantOf(trial)];
  switch (type) {
    case 'machine':
      return isWholeLoss(trial) ? `the loss of ${name}` : `a lost ${variant || 'machine'} of ${name}`;
    case 'zone':
      return `an outage of ${variant ? `zone ${variant}` : 'a zone'} of ${name}`;
    case 'region':
      return `an outage of the region ${name}`;
    case 'hang':
      return `a hang of ${name}${seconds === null ? '' : ` for ${durationText(seconds)}`}`;
    case 'restart':
      return `a restart of ${name}${variant && ` while \`${variant}\` is down`}`;
    case 'surge':
    case 'flush':
      return `a ${type} of ${name}`;
  }
}

/** A name keeps its spelling. */
export function asSentence(text: string): string {
  return withFullStop(
    text.replace(
      /^(?:the|an?|no|its?|in|all|each|every|after|from|at|during|while|without|only|one|requests|retries|calls(?= to ))(?= )/,
      capitalise,
    ),
  );
}

export function sentencesOf(text: string): string[] {
  return text.split(/(?<=\.) /);
}
