import { solveArchitecture } from '../../analysis/solve.js';
import { applySeverities, checkArchitecture, type Severities } from '../../features/checks/index.js';
import { renderSequence } from '../../features/diagram/flow/draw-sequence.js';
import {
  atLevel,
  flowDetailOf,
  graphOf,
  HEATS,
  layout,
  LEVELS,
  levelsOf,
  onlyFlow,
  render,
  sequenceWithHidden,
  systemsIn,
  tooLarge,
  tooLong,
  withHeat,
  withHidden,
  withMarksFor,
  type DiagramGraph,
  type Elk,
} from '../../features/diagram/index.js';
import { nearest, shortList } from '../../base/index.js';
import type { Architecture } from '../../model/index.js';
import { graphText, sequenceText } from './alt-text.js';
import type { BlockJob, Picture } from './block.js';
import type { BlockOptions } from './options.js';
import { pictureOf } from './picture.js';

const NOT_IN_SEQUENCES = ['view', 'level', 'system', 'heat', 'supporting'] as const;

/** Draws the picture that the options choose, or returns the reason why there is none. */
export async function drawDesign(
  architecture: Architecture,
  options: BlockOptions,
  { theme, severities, elk }: { readonly theme: BlockJob['theme']; readonly severities: Severities; readonly elk: Elk },
): Promise<Picture | string> {
  const { view = null, flow, system } = options;
  const wrong = wrongOption(architecture, options);
  if (wrong !== null) return wrong;
  const hidden = { metrics: options['no-metrics'] ?? false, findings: options['no-findings'] ?? false };
  if (options.sequence && flow !== undefined) {
    const detail = sequenceWithHidden(flowDetailOf(architecture, flow, solveArchitecture(architecture)), hidden);
    return tooLong(detail) ?? pictureOf((colours) => renderSequence(detail, colours), theme, options.alt ?? sequenceText(detail));
  }

  // The size is checked first, because solving a design beyond the limit takes a minute.
  const plain = onlyFlow(graphOf(architecture, { results: null, findings: [], view }), flow, architecture, null);
  const level = system === undefined ? (LEVELS.find((each) => each === options.level) ?? 'components') : { system };
  const refusal = missingLevel(plain, options) ?? tooLarge(atLevel(plain, level));
  if (refusal !== null) return refusal;

  const results = solveArchitecture(architecture);
  const findings = applySeverities(checkArchitecture(architecture, results), severities);
  const whole = onlyFlow(graphOf(architecture, { results, findings, view }), flow, architecture, results);
  const shown = withHidden(options.supporting ? whole : withMarksFor(whole, system), hidden);
  const graph = atLevel(withHeat(shown, HEATS.find((each) => each === options.heat) ?? 'utilisation'), level);
  const laidOut = await layout(graph, elk);
  return pictureOf((colours) => render(laidOut, colours), theme, options.alt ?? graphText(graph));
}

function wrongOption({ views, flows }: Architecture, options: BlockOptions): string | null {
  const conflict = options.sequence && NOT_IN_SEQUENCES.find((name) => name in options);
  if (conflict) return `The options \`sequence\` and \`${conflict}\` exclude each other`;
  if (options.level !== undefined && options.system !== undefined) return 'The options `level` and `system` exclude each other';
  if (options.sequence && options.flow === undefined) return 'The option `sequence` needs `flow=NAME`';
  const names = (all: readonly { readonly name: string }[]): string[] => all.map(({ name }) => name);
  return (
    unknown('There is no level', options.level, LEVELS) ??
    unknown('There is no heat', options.heat, HEATS) ??
    unknown('The design has no view', options.view, names(views)) ??
    unknown('The design has no flow', options.flow, names(flows))
  );
}

function missingLevel(graph: DiagramGraph, { level, system }: BlockOptions): string | null {
  if (level === 'deployment' && !levelsOf(graph).includes(level)) return 'The level `deployment` needs components in a region';
  const systems = systemsIn(graph).flatMap((node) => node.system?.id ?? []);
  return unknown('The picture has no system', system, systems);
}

function unknown(start: string, name: string | undefined, names: readonly string[]): string | null {
  if (name === undefined || names.includes(name)) return null;
  const meant = nearest(name, names);
  if (meant !== undefined) return `${start} \`${name}\`; did you mean \`${meant}\`?`;
  return `${start} \`${name}\`${names.length > 0 ? `; choose one of ${shortList(names)}` : ''}`;
}
