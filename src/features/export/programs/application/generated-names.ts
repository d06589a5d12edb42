// Finds a program with existing code that uses a table, a queue or a bucket, and whose `env` does not take its name. The export chooses
// that name, so one in the code is wrong.
import { listed } from '../../../../base/index.js';
import { callGraph } from '../../../../catalogue/contracts/call-graph.js';
import { programOf } from '../../../../catalogue/contracts/program.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { attributesOf, isKind, referencesOf, type Attribute, type Component } from '../../../../model/index.js';
import { generatedVariable, type Site } from './references.js';

/** A publisher that has a topic needs that, and not the queue. */
const NAMES: readonly Attribute[] = ['table', 'bucket', 'topic_arn', 'queue_url', 'stream'];

const GENERAL =
  'The export names their tables, queues and buckets, so a name in their code will not work. State the variables that the code reads in `env`.';

/** A program that is still to be written can keep to the README. */
export function hasExistingCode({ properties: { image, handler } }: Component): boolean {
  return image !== undefined || handler !== undefined;
}

/** One warning for all such resources of a program, or none. */
export function warnOfGeneratedNames(program: Component, site: Site): PlanNote[] {
  if (!hasExistingCode(program)) return [];
  const { design } = site;
  const { templates = [], command, env } = programOf(program);
  const references = templates.flatMap(([, template]) => referencesOf(template));
  const words = [...command, ...env.map(([, value]) => value)].flatMap((text) => text.split(/\W+/));
  const graph = callGraph(design);
  // Lambda hands a function its events, and a container polls its queue.
  const onlyTriggers = ({ id }: Component): boolean =>
    isKind(program, 'function') && graph.callers(program.id).includes(id) && !graph.callees(program.id).includes(id);
  const unnamed = design.components.flatMap((each) => {
    const names = NAMES.filter((name) => attributesOf(each.lineage, each.properties.engine).includes(name));
    if (names.length === 0 || each.standby || each.properties.existing === true || onlyTriggers(each)) return [];
    if (references.some(({ component, attribute }) => component === each.id && names.includes(attribute))) return [];
    const found = names.flatMap((attribute) => {
      const variable = generatedVariable(each, attribute, site);
      return variable === undefined ? [] : { id: each.id, attribute, variable };
    });
    return found.some(({ variable }) => words.includes(variable)) ? [] : found.slice(0, 1);
  });
  const [first] = unnamed;
  if (!first) return [];
  const places = listed(unnamed.map(({ id, variable }) => `\`${id}\` in \`${variable}\``));
  const message = `It finds ${places}. The export chooses ${unnamed.length > 1 ? 'these names' : 'that name'}, so a name in its code will not work. State the variable that its code reads in \`env\`, such as \`${first.variable}: ${first.id}.${first.attribute}\`.`;
  return [{ component: program.id, message, general: GENERAL, warning: 'action' }];
}
