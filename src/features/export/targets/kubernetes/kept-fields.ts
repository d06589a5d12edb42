// The fields that Kubernetes or an operator refuses to lower, or to change at all. They keep the values of the last export.
import { counted } from '../../../../base/index.js';
import type { Context } from './stores/store.js';

interface Field {
  /** Finds the number in the text of an object. */
  readonly pattern: RegExp;
  readonly text: (value: number) => string;
  /** The advice for a field that cannot grow either. */
  readonly byHand?: string;
}

const volume = (size: number): string => `a volume of ${size} GiB`;
const ENLARGE = 'To get more room, enlarge its PersistentVolumeClaims.';

const FIELDS = {
  volume: { pattern: /\b(?:size|storage): (\d+)Gi$/m, text: volume },
  brokerVolume: { pattern: /- broker$.+?\bsize: (\d+)Gi$/ms, text: volume },
  claimTemplate: { pattern: /\bstorage: (\d+)Gi$/m, text: volume, byHand: ENLARGE },
  partitions: { pattern: /^ {2}partitions: (\d+)$/m, text: (count) => counted(count, 'partition') },
  nodes: { pattern: /^ {2}replicas: (\d+)$/m, text: (count) => counted(count, 'node') },
  version: { pattern: /postgresql:(\d+)-/, text: (major) => `version ${major}` },
} satisfies Record<string, Field>;

/** The number for a field in an object of a `kind`. A kept one gets a warning. */
export function keptNumber({ earlier, note }: Context, kind: string, field: keyof typeof FIELDS, wanted: number): number {
  const { pattern, text, byHand }: Field = FIELDS[field];
  const objects = earlier.filter(({ type }) => type.split('.')[0] === kind.toLowerCase());
  const before = Number(objects.flatMap((each) => pattern.exec(each.text)?.[1] ?? [])[0] ?? wanted);
  if (before === wanted || (before < wanted && byHand === undefined)) return wanted;
  const reason = before < wanted ? `change it. ${byHand ?? ''}` : 'lower it.';
  note(`It keeps ${text(before)} instead of ${text(wanted)}, because its ${kind} cannot ${reason}`, 'kept');
  return before;
}

/** The same for the size of a volume. */
export function keptBytes(context: Context, kind: string, field: 'volume' | 'brokerVolume' | 'claimTemplate', bytes: number): number {
  return keptNumber(context, kind, field, Math.max(1, Math.ceil(bytes / 2 ** 30))) * 2 ** 30;
}
