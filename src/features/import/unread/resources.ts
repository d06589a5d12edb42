// Accounts for the resources around each component of Terraform and CloudFormation.
import { shortList } from '../../../base/index.js';
import { valuesOf, type Resource, type Resources } from '../aws/resources.js';
import { entries, stringsIn, unique } from '../data.js';
import { isQueue, isStore, machinesSetFor } from '../kinds.js';
import { leaveOut, type Component, type Notes } from '../system.js';
import { doubt, FOREIGN, noteUnreadSettings } from './settings.js';

/** Resources for access, networks, monitoring and contents. They add no size, replica or backup to a component. */
const BYSTANDER =
  /^(?:data\.|random_|helm_|kubernetes_|ssm_)|iam_|role|permission|registry|secret|kms|key_vault|_user$|administrator|resource_policy|security|firewall|shield|subnet|vpc|network|_endpoint$|public_ip|dns|route53|cloudwatch|cloudtrail|alert|monitoring|diagnostic|audit|vulnerab|insights|log_|logging|_lock$|_item$|_configuration$(?<!launch_configuration)/;
const MODULE = /(?:^|\.)module\.[\w-]+(?:\[[^\]]*\])?$/;

export function isBystander(type: string): boolean {
  return BYSTANDER.test(type) || /_(?:object|blob|file)$|^null_/.test(type);
}

/** The texts of a value, without variables and tags. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (Array.isArray(value)) return value.flatMap(textsIn);
  return entries(value).flatMap(([key, inner]) => (FOREIGN.test(key) ? [] : textsIn(inner)));
}

/** Notes resources that serve requests and are not read. */
export function noteUnsupported(all: readonly Resource[], notes: Notes): void {
  const named = (some: readonly Resource[]): string => `resources of the types ${shortList(unique(some.map(({ type }) => type)))}`;
  if (all.length > 0) leaveOut(notes, named(all), 'add their components to the design, or import their manifests or traces');
  // Manifests describe the programs of a cluster, and a custom resource only runs during a deployment.
  const missed = all.filter(({ type }) => !/kubernetes_|(?:eks|container)_cluster|^Custom::/.test(type));
  const places = missed.flatMap(({ place }) => place?.() ?? []);
  if (missed.length > 0) notes.questions.add('component', `What do the ${named(missed)} do? They are not in the design.`, places);
}

/** Notes the unread settings of each component, and marks the values that lack proof. It runs after all readers. */
export function accountForResources(components: ReadonlyMap<Resource, Component>, resources: Resources): void {
  const isPart = (each: Resource): boolean => !components.has(each) && !BYSTANDER.test(each.type);
  const targetsOf = ({ values }: Resource): Resource[] => resources.named(textsIn(values), false);
  const used = new Map([...components.keys()].map((each) => [each, targetsOf(each).filter(isPart)]));
  const templates = new Set([...used.values()].flat());
  const references = Map.groupBy(
    resources.all
      .filter((each) => isPart(each) && !templates.has(each))
      .flatMap((from) => {
        // A subscription has the settings of its queue, and not those of its consumer.
        const targets = targetsOf(from);
        const queues = targets.filter((each) => from.type.endsWith('_subscription') && isQueue(components.get(each) ?? { kind: '' }));
        return (queues.length > 0 ? queues : targets).map((to) => ({ from, to }));
      }),
    ({ to }) => to,
  );
  const referrers = (some: readonly Resource[]): Resource[] => some.flatMap((to) => references.get(to) ?? []).map(({ from }) => from);
  // AWS Backup can select resources by their tags or by a wildcard.
  const selection = resources
    .ofType('backup_selection')
    .find((each) => valuesOf(each, 'selectiontag listoftags').length > 0 || stringsIn(valuesOf(each, 'resources')).join().includes('*'));
  const guessed: Component[] = [];
  for (const [component, group] of Map.groupBy([...components.keys()], (each) => components.get(each))) {
    const [first] = group;
    if (!component || !first) continue;
    component.place ??= first.place?.();
    const own = group.flatMap((each) => used.get(each) ?? []);
    const attached = unique(referrers(group));
    const scalers = referrers([...own.filter(({ type }) => type.endsWith('_plan')), ...attached]).filter(({ type }) =>
      type.includes('scal'),
    );
    const definitions = unique([...group, ...own, ...attached, ...scalers]).filter(({ type }) => type !== 'module');
    noteUnreadSettings(
      component,
      definitions.map(({ values }) => values),
      resources.notes,
    );
    const absences = [...component.properties].flatMap(([name, { isAbsent }]) => (isAbsent ? name : []));
    const isSingle = isStore(component) && machinesSetFor(component) === 1;
    const stranger = attached.find(({ type }) => !type.includes('scal') && !resources.isKnown(type));
    if (stranger) doubt(component, [...absences, ...(isSingle ? ['replicas'] : [])], `${stranger.address} refers to it, and is not read`);
    if (selection && absences.includes('backup')) doubt(component, ['backup'], `${selection.address} may select it`);
    if (MODULE.test(first.address)) doubt(component, absences, 'the module is not on the disk');
    if (first.isGuessed) {
      component.guessed = true;
      doubt(component, [...component.properties.keys()], 'the module is not on the disk');
      guessed.push(component);
    }
  }
  if (guessed.length > 0)
    resources.notes.questions.add(
      'component',
      `What do the modules of ${shortList(guessed.map(({ name }) => name))} create? One component for each is assumed from its source and inputs; run \`terraform init\` and import again.`,
      guessed,
    );
}
