// A root module with required variables and no file of variables gets its values from elsewhere. They can replace any default.
import { unknownFrom } from '../aws/references.js';
import { STAGE_VARIABLE } from '../deployments/stages.js';
import type { Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { newNotes, type Notes, type System } from '../system.js';
import { doubt } from '../unread/settings.js';
import { literal, type HclBlock } from './hcl-syntax.js';
import { readHcl } from './modules.js';
import { terraformSystem } from './system.js';

/** A pipeline passes these one by one, also when all defaults apply. */
const PASSED = /password|secret|token|key|image|tag|version/i;
const SIZES = 'replicas acks replication_factor nodes shards scaling zones instance cpu_share memory storage capacity backup'.split(' ');

/** The variables whose defaults may not apply. */
function openDefaults(blocks: readonly HclBlock[]): HclBlock[] {
  const all = blocks.filter(({ type, labels }) => type === 'variable' && !STAGE_VARIABLE.test(labels[0] ?? ''));
  const needsValues = all.some(({ labels, attributes }) => !attributes.has('default') && !PASSED.test(labels[0] ?? ''));
  return needsValues ? all.filter(({ attributes }) => attributes.has('default')) : [];
}

/** The system of each root module. A second evaluation without the open defaults shows which sizes depend on them. */
export function readTerraform(sources: readonly Source[], variables: readonly string[], disk: Disk, notes: Notes): System[] {
  const open: HclBlock[] = [];
  const systems = readHcl(sources, variables, disk, notes, undefined, (blocks) => open.push(...openDefaults(blocks))).map((each) =>
    terraformSystem(each, notes),
  );
  if (open.length === 0) return systems;
  const without = readHcl(sources, variables, disk, newNotes(), undefined, (blocks, values) => {
    for (const { labels } of openDefaults(blocks)) values.set(labels[0] ?? '', literal(unknownFrom([])));
  });
  for (const [index, { components }] of systems.entries()) {
    const twins = new Map(terraformSystem(without[index] ?? [], newNotes()).components.map((each) => [each.origin, each.properties]));
    for (const component of components) {
      const dependent = SIZES.filter((name) => {
        const [own, twin] = [component.properties.get(name), twins.get(component.origin)?.get(name)];
        return own !== undefined && (own.value !== twin?.value || own.isAssumed !== twin.isAssumed);
      });
      if (dependent.length === 0) continue;
      doubt(component, dependent, 'the default of a variable');
      const question =
        'Which values do the Terraform variables have in production? Their defaults are assumed; import its .tfvars file too.';
      notes.questions.add('deployment', question, [open[0]?.place() ?? component]);
    }
  }
  return systems;
}
