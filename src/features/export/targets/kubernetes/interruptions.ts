// The pods that an apply stops, although the edit does not ask for that.
import { counted } from '../../../../base/index.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { EarlierFolder } from './earlier-folder.js';
import { replicasOf, type AppliedText } from './inventory.js';

export function interruptionsOf(earlier: EarlierFolder, objects: readonly AppliedText[], names: ReadonlyMap<string, string>): PlanNote[] {
  const byOwner = Map.groupBy(objects, ({ owner }) => owner);
  return [...names].flatMap(([component, name]) => {
    const before = earlier.objectsOf(component, name);
    const after = byOwner.get(name) ?? [];
    return [scaleDown(before, after), restart(before, after)].flatMap((note) =>
      note ? { component, warning: 'action' as const, ...note } : [],
    );
  });
}

type Interruption = Pick<PlanNote, 'message' | 'harm'> | null;

const podsIn = (objects: readonly AppliedText[]): AppliedText | undefined =>
  objects.find(({ type }) => type === 'deployment.apps' || type === 'statefulset.apps');
const autoscalerIn = (objects: readonly AppliedText[]): AppliedText | undefined =>
  objects.find(({ type }) => type === 'horizontalpodautoscaler.autoscaling');
const templateOf = ({ text }: AppliedText): string => text.slice(text.indexOf('\n  template:'));

function scaleDown(before: readonly AppliedText[], after: readonly AppliedText[]): Interruption {
  const pods = podsIn(after);
  const most = Number(/maxReplicas: (\d+)/.exec(autoscalerIn(before)?.text ?? '')?.[1] ?? 0);
  if (!pods || autoscalerIn(after) || replicasOf(pods) >= most) return null;
  return {
    message: `The apply leaves it ${counted(replicasOf(pods), 'pod')}, while its autoscaler runs up to ${most}. Check that its \`replicas\` carry the present load. A server-side apply needs \`--force-conflicts\`.`,
  };
}

function restart(before: readonly AppliedText[], after: readonly AppliedText[]): Interruption {
  const old = podsIn(before);
  const next = podsIn(after);
  if (!old || old.type !== next?.type || templateOf(old) === templateOf(next)) return null;
  if (old.type === 'deployment.apps' && old.text.includes('image: valkey/'))
    return { message: 'The apply restarts its only pod, which has no volume, so it starts empty.', harm: 'data' };
  const stopsFirst = old.type === 'statefulset.apps' ? replicasOf(next) === 1 : next.text.includes('type: Recreate');
  return stopsFirst ? { message: 'The apply restarts it. It is unavailable until its new pod is ready.' } : null;
}
