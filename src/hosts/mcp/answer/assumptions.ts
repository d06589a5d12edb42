import { countName, isKind, type Architecture, type Component, type PropertyDeclaration } from '../../../model/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { notesWithoutMissingMetrics, assumptionsOf, assumptionsText } from '../../../analysis/measure/index.js';
import { entriesByWorkload } from '../../../catalogue/contracts/stated-values.js';
import { standardKindNamed, kindNamed } from '../../../catalogue/contracts/metrics/units.js';
import { operatingModelOf } from '../../../catalogue/contracts/deployment/operating-model.js';
import { assumedLineOf, assumedSentence } from '../../../features/report/assumed-structure.js';

/** Properties whose defaults decide capacity, latency and hit ratios. */
const DECISIVE = new Set(
  'time concurrency think keys objects capacity popularity cold_start concurrency_limit partitions failover'.split(' '),
);

/** Properties of a dataset that replace those of a cache or a CDN. */
const FROM_CONTENT = new Set(['keys', 'objects', 'popularity']);

/** Maximum number of components that one assumption names. */
const MAX_NAMES = 6;

/**
 * The assumptions behind some results: implicit flows and shares, the decisive defaults of components in their order, and the notes of the
 * engine. `all` lists every default.
 */
export function assumptions(architecture: Architecture, results: RunResults, components: readonly Component[], all = false): string[] {
  const groups = new Map<string, string[]>();
  for (const component of components) {
    const defaults = defaultsOf(architecture, component).filter(({ name }) => all || isDecisive(name, component));
    const text = defaults
      .map(({ name, default: value }) =>
        name === 'time' && component.properties.workload !== undefined ? 'time of its workload' : `${name}: ${value ?? ''}`,
      )
      .concat(entriesByWorkload(component).map((name) => `time of its workload for ${name}`))
      .join(', ');
    if (text !== '') groups.set(text, [...(groups.get(text) ?? []), component.id]);
  }
  const defaults = [...groups].map(([text, ids]) => `${named(ids)}: default ${text}`);
  const notes = notesWithoutMissingMetrics(results);
  // Notes and defaults alternate, so that a short answer has some of both.
  const mixed = Array.from({ length: Math.max(defaults.length, notes.length) }, (_, at) => [defaults[at], notes[at]]);
  const marked = assumptionsOf(architecture);
  const open = marked.length > 0 ? [`Not known, so no verdict on them holds: ${assumptionsText(marked)}`] : [];
  return [
    ...open,
    ...structureLines(results, components, all),
    ...flowAssumptions(architecture),
    ...mixed.flat().filter((text) => text !== undefined),
  ];
}

/** The one line of the command line, or with `all` the entries about some components. */
function structureLines({ assumedStructure = [] }: RunResults, components: readonly Component[], all: boolean): string[] {
  if (all) return assumedStructure.filter((each) => components.some(({ id }) => each.components.includes(id))).map(assumedSentence);
  const line = assumedLineOf(assumedStructure);
  return line ? [line.rest === null ? line.text : `${line.text}; and ${line.rest}`] : [];
}

/** The defaults of the standard library that apply to a component. A default of the design's own kind is no assumption. */
function defaultsOf(architecture: Architecture, { kind, lineage, written }: Component): readonly PropertyDeclaration[] {
  const standard = lineage.map((name) => standardKindNamed(architecture, name)).find((each) => each !== null);
  const own = new Map(kindNamed(architecture, kind)?.properties.map((each) => [each.name, each.default]));
  return (standard?.properties ?? []).filter(
    ({ name, default: value }) => value !== null && own.get(name) === value && !written.some((each) => each.name === name),
  );
}

function isDecisive(name: string, component: Component): boolean {
  const { instance, cores, workers, holds, count } = component.properties;
  if (name === 'concurrency' && (instance ?? cores ?? workers) !== undefined) return false;
  if ((name === 'concurrency' || name === countName(component)) && operatingModelOf(component).scalesItself) return false;
  if (name === 'think') return isKind(component, 'users') && count !== undefined;
  return (DECISIVE.has(name) || name === countName(component)) && !(FROM_CONTENT.has(name) && holds !== undefined);
}

function flowAssumptions({ flows }: Architecture): string[] {
  const unshared = flows.filter((flow) => flow.share === null && flows.some((other) => other !== flow && other.origin === flow.origin));
  return [
    ...(flows.some(({ name }) => name === 'default') ? ['The flow `default` follows each connection once, in order.'] : []),
    ...(unshared.length > 0
      ? [`${named(unshared.map(({ name }) => name))}: no \`share\`, so the remaining requests are split evenly`]
      : []),
  ];
}

function named(ids: readonly string[]): string {
  return ids.slice(0, MAX_NAMES).join(', ') + (ids.length > MAX_NAMES ? ` and ${ids.length - MAX_NAMES} more` : '');
}
