import { shortList } from '../../model/index.js';
import type { Resource } from '../aws/resources.js';
import { awsSystem } from '../aws/system.js';
import { cloudOf } from '../clouds/catalogue.js';
import { cloudSystem } from '../clouds/system.js';
import { notRead, type Notes, type System } from '../system.js';

/** The components and calls of the resources of one Terraform deployment, on all clouds. */
export function terraformSystem(all: readonly Resource[], notes: Notes): System {
  const releases = all.filter(({ type }) => type === 'helm_release').map(({ name }) => name);
  if (releases.length > 0)
    notRead(
      notes,
      `the chart of helm_release ${shortList(releases, 3)} is not read`,
      'import the output of `helm get manifest` for each release too',
    );
  const [foreign, rest] = [all.filter((each) => cloudOf(each)), all.filter((each) => !cloudOf(each))];
  if (foreign.length === 0) return awsSystem(all, notes);
  const read = new Set<string>();
  const aws = awsSystem(rest, { ...notes, read });
  for (const note of aws.components.length > 0 ? read : []) notes.read.add(note);
  const others = cloudSystem(foreign, notes);
  return { components: [...aws.components, ...others.components], calls: [...aws.calls, ...others.calls] };
}
