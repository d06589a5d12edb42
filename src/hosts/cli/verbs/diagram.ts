import path from 'node:path';
import { elkInProcess } from '../../../features/diagram/layout/elk-in-process.js';
import {
  atLevel,
  graphOf,
  onlyFlow,
  withHidden,
  withHeat,
  withMarksFor,
  FORMATS,
  HEATS,
  isFormat,
  isLaidOut,
  isPicture,
  layout,
  LIGHT,
  withSplines,
  tooLarge,
} from '../../../features/diagram/index.js';
import { variantOf, type Architecture } from '../../../model/index.js';
import { contentsText } from '../../../model/shared-files.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { requireFlow } from './diagram-flow.js';
import { svgWithSource } from './diagram-source.js';
import { chosenLevel } from './diagram-level.js';
import { jsonText } from '../output/json.js';
import { loadSolved } from '../load.js';
import { didYouMean } from '../did-you-mean.js';
import { requireScenario } from '../names.js';
import type { DiagramOptions } from '../options.js';
import type { Terminal } from '../output/terminal.js';
import { png } from '../png.js';
import { save } from '../save.js';

/** `spandrel diagram FILE -o x.svg`: writes the diagram to a file. */
export async function diagram(file: string, options: DiagramOptions, host: Host, terminal: Terminal): Promise<number> {
  const { output } = options;
  const format = output === '-' ? 'svg' : path.extname(output).slice(1).toLowerCase();
  if (format !== 'png' && !isFormat(format))
    throw new CommandError(`the format of ${output} is not supported; use .png, .${Object.keys(FORMATS).join(', .')}`);

  if (options.interactive && format !== 'html')
    throw new CommandError(`--interactive writes a web page, and ${output} does not end in .html`);
  if (options.run && !options.interactive) throw new CommandError('--run needs --interactive');

  const view = options.view ?? null;
  const textFormat = format === 'png' || options.interactive ? 'svg' : format;
  const solved = await loadSolved(file, host, terminal, (design) => {
    requireView(design, view, file);
    for (const scenario of options.run ?? []) requireScenario(file, scenario, design);
    if (options.flow !== undefined) requireFlow(design, options.flow, file);
    const whole = onlyFlow(graphOf(design, { results: null, findings: [], view }), options.flow, design, null);
    const plain = atLevel(whole, chosenLevel(whole, options, file));
    // Solving a design of this size takes a minute.
    const refusal = isLaidOut(textFormat) ? tooLarge(plain) : null;
    if (refusal !== null) throw new CommandError(`${output} was not written: ${refusal}`);
  });
  const { architecture, results, findings, input } = solved;
  const heat = HEATS.find((each) => each === options.heat) ?? 'utilisation';
  const whole = onlyFlow(graphOf(architecture, { results, findings, view }), options.flow, architecture, results);
  const marked = isPicture(textFormat) && !options.supporting ? withMarksFor(whole, options.system) : whole;
  const shown = withHidden(marked, { metrics: !options.metrics, findings: !options.findings });
  const graph = atLevel(withHeat(shown, heat), chosenLevel(whole, options, file));
  const laidOut = await layout(graph, elkInProcess());
  const drawn = options.edges === 'splines' ? { ...laidOut, geometry: withSplines(laidOut) } : laidOut;
  const picture = FORMATS[textFormat].write(drawn, LIGHT);
  const { text, note } = format === 'svg' && options.source ? svgWithSource(picture, input) : { text: picture, note: null };

  if (output === '-') {
    terminal.raw(text);
    if (note !== null) terminal.note(note);
    return EXIT.fine;
  }
  const page = options.interactive ? await (await import('./diagram-page.js')).diagramPage(solved, picture, options, host, terminal) : null;
  const data = page?.text ?? (format === 'png' ? await png(text, output) : text);
  await save(output, data, host);
  const isWhole = options.system === undefined && (options.level ?? 'components') === 'components';
  const { nodes, edges } = isWhole ? whole : graph;
  const marks = isWhole && graph.hidden ? ` (${graph.hidden.length} as marks; --supporting draws their cards)` : '';
  const notice = isLaidOut(textFormat) ? (drawn.notice?.text ?? null) : null;
  if (options.format === 'json')
    terminal.raw(jsonText({ file: output, ...variantOf(architecture), nodes: nodes.length, edges: edges.length, notice }));
  else {
    if (notice !== null) terminal.note(notice);
    const count = nodes.filter(({ system, container }) => (isWhole ? !system : !container)).length;
    terminal.note(`✓ ${output}: ${count} ${isWhole ? 'components' : 'cards'}${marks}, ${edges.length} connections`);
  }
  if (note !== null) terminal.note(note);
  if (page) terminal.note(contentsText('The page', page.contents));
  return EXIT.fine;
}

function requireView({ views }: Architecture, view: string | null, file: string): void {
  const names = views.map(({ name }) => name);
  if (view === null || names.includes(view)) return;
  const known = names.length > 0 ? `it has ${names.join(', ')}` : 'it has none';
  throw new CommandError(`${file} has no view ${view}${didYouMean(view, names) || `; ${known}`}`);
}
