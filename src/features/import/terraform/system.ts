import type { Resource } from '../aws/resources.js';
import { awsSystem } from '../aws/system.js';
import { cloudOf } from '../clouds/catalogue.js';
import { cloudSystem } from '../clouds/system.js';
import { withHelmReleases } from '../helm/terraform.js';
import type { Notes, System } from '../system.js';

/** The components and calls of the resources of one Terraform deployment, on all clouds and in Helm releases. */
export function terraformSystem(all: readonly Resource[], notes: Notes): System {
  return withHelmReleases(allClouds(all, notes), all, notes);
}

function allClouds(all: readonly Resource[], notes: Notes): System {
  const [foreign, rest] = [all.filter((each) => cloudOf(each)), all.filter((each) => !cloudOf(each))];
  if (foreign.length === 0) return awsSystem(all, notes);
  const read = new Set<string>();
  const aws = awsSystem(rest, { ...notes, read });
  for (const note of aws.components.length > 0 ? read : []) notes.read.add(note);
  const others = cloudSystem([...foreign, ...rest.filter(({ type }) => type === 'module')], notes);
  return { components: [...aws.components, ...others.components], calls: [...aws.calls, ...others.calls] };
}
