// Resolves the references of the programs on AWS, and refuses those that Lambda cannot have.
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { ATTRIBUTES, referencesOf, counterpartsOf, type Architecture, type Component, type Reference } from '../../../../model/index.js';
import { serverOf } from '../../../../catalogue/plan/program-faults.js';
import { variableName } from './contract.js';
import { ExportRefused } from '../../folder/export-lock.js';
import { mountsOf } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import { takenNames } from './aws-variables.js';
import { isFunction, type ProgramPlan } from './aws-endpoints.js';
import { hasSecret, secretSources } from './aws-secrets.js';
import { noteContent, type PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { connectionWarnings } from './omitted-attributes.js';
import { warnOfGeneratedNames, hasExistingCode } from './generated-names.js';
import { tlsParameterNotes } from './tls-parameters.js';
import { authorityNotes } from './rds-authority.js';
import { derivedVariables, joined, refuseFaults } from './references.js';

/** The pattern of `LocalMountPath` in the API of Lambda, with its 160 characters. */
const LAMBDA_MOUNT = /^\/mnt\/[\w.-]{1,155}$/;

export function withDerivedVariables(plan: Plan, design: Architecture): Plan {
  const notes: PlanNote[] = [];
  const regions = plan.regions.map((region) => ({
    ...region,
    services: region.services.map((each) => resolved(plan, region, each, design, notes)),
    managed: region.managed.map((each) => (each.is === 'function' ? resolved(plan, region, each, design, notes) : each)),
  }));
  return { ...plan, regions, notes: [...plan.notes, ...notes] };
}

function resolved<P extends ProgramPlan>(plan: Plan, region: RegionPlan, caller: P, design: Architecture, notes: PlanNote[]): P {
  const { program } = caller;
  // A copy in a standby region has the ID of its original before the `@`.
  const id = caller.origin.component.replace(/@.*/, '');
  const component = componentAt(design, id);
  if (component) refuseFaults(component, design);
  for (const { origin, mountPath } of isFunction(caller) ? mountsOf(region, caller) : [])
    if (mountPath !== undefined && !LAMBDA_MOUNT.test(mountPath))
      throw new ExportRefused(
        `${id} mounts ${origin.component} at \`${mountPath}\`, but Lambda needs a \`mount_path\` directly below \`/mnt\`, such as \`/mnt/files\``,
      );
  if (caller.standIn || !(program.templates || (component && hasExistingCode(component)))) return caller;
  const texts = new Map(program.env);
  const secrets = secretSources(plan, region, caller);
  const names = new Set([...takenNames(plan, region, caller), ...texts.keys(), ...secrets.keys()]);
  const site = { design, names, prefixesOf: (callee: Component): string[] => prefixesOf(callee, plan, region, design) };
  if (component && id === caller.origin.component) notes.push(...warnOfGeneratedNames(component, site));
  if (!program.templates) return caller;
  // A standby lacks the callees that have no copy. That is a gap of its recovery, and its original has the reference.
  const isLinked = ({ component: callee }: Reference): boolean => {
    const found = componentAt(design, callee);
    const prefixes = found ? site.prefixesOf(serverOf(found, design)) : [];
    return prefixes.some((prefix) => Object.keys(ATTRIBUTES).some((end) => names.has(variableName(prefix, end))));
  };
  const templates = program.templates.filter(([, template]) => id === caller.origin.component || referencesOf(template).every(isLinked));
  if (isFunction(caller))
    for (const template of templates) {
      const [name] = template;
      // A reference under the name of its own secret needs no further variable, but a function lacks that secret too.
      const [variable = { name, terms: [{ variable: name }] }] = derivedVariables(id, { ...program, templates: [template] }, site);
      if (!hasSecret(variable, secrets)) continue;
      const [source] = variable.terms.flatMap((term) => (typeof term === 'string' ? [] : (secrets.get(term.variable) ?? [])));
      throw new ExportRefused(
        `${id} sets \`${name}\` from a secret, but the variables of Lambda are plain text; remove it, and let the function read the secret in \`${source?.secret ?? ''}_ARN\``,
      );
    }
  const derived = derivedVariables(id, { ...program, templates }, site).map(({ name, terms }) => {
    const variable = { name, terms: joined(terms.map((term) => (typeof term === 'string' ? term : (texts.get(term.variable) ?? term)))) };
    return { ...variable, isComposed: variable.terms.length > 1 && hasSecret(variable, secrets) };
  });
  if (id === caller.origin.component) {
    for (const warning of connectionWarnings(id, program, site, { readsSecrets: isFunction(caller) }))
      notes.push({ component: id, ...noteContent(warning), warning: 'action' });
    notes.push(
      ...[...authorityNotes(program, design), ...tlsParameterNotes(program, design)].map((message) => ({ component: id, message })),
    );
  }
  return { ...caller, program: { ...program, derived } };
}

/** A replica has the variables of its source. In a standby region, a written store can take the place of the callee. */
export function prefixesOf({ id, standby, properties }: Component, plan: Plan, region: RegionPlan, design: Architecture): string[] {
  const here = region.origin?.component ?? '';
  const counterparts = design.components.flatMap(({ properties: { primary, secondary } }) =>
    typeof primary === 'string' && secondary === here ? (counterpartsOf(primary, here, design).get(id) ?? []) : [],
  );
  return [id, standby?.of, properties.follows, ...counterparts].flatMap(
    (each) => plan.kept.components.find((kept) => kept.id === each)?.key ?? [],
  );
}
