import { only } from '../data.js';
import { isProgram } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import { assumed, type Call, type Component, type System } from '../system.js';
import type { Deployment } from './find.js';
import { stemOf } from './stages.js';

/**
 * The calls of programs for which the imported deployment shows none, from a Compose project of the same programs. Manifests name only an
 * image, and Compose leads to the Dockerfile with its configurations.
 */
export function borrowedCalls({ components, calls }: System, others: readonly Deployment[]): Call[] {
  const byName = Map.groupBy(components, ({ name }) => stemOf(name));
  const twinOf = (other: Component): Component | undefined => {
    const found = byName.get(stemOf(other.name));
    return only(found) ?? only(found?.filter(isProgram));
  };
  const programs = components.filter(isProgram).length;
  const project = others
    .flatMap(({ parts, isAside }) => (isAside ? [] : parts))
    .find(
      (part) =>
        part.platform === 'compose' &&
        part.isOptional !== true &&
        part.components.filter((each) => isProgram(twinOf(each) ?? { kind: '' })).length * 2 > programs,
    );
  const callers = new Set(calls.map(({ from }) => from));
  return (project?.calls ?? []).flatMap((call) => {
    const [from, to] = [twinOf(call.from), twinOf(call.to)];
    const evidence = assumed(withoutSecrets(`as in ${project?.paths[0] ?? ''}`));
    return from && to && isProgram(from) && !callers.has(from) ? [{ ...call, from, to, ...evidence }] : [];
  });
}
