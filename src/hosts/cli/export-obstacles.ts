// The obstacles of `spandrel export` to AWS, and its `--fix`.
import { listedObstacles, type ObstacleOptions } from '../../api/obstacles.js';
import { withPrice } from '../../features/edits/price.js';
import type { Exported } from '../../features/export/index.js';
import { fixRemarksOf } from '../../features/fixes/record/wording.js';
import type { ObstacleEdit } from '../../features/obstacles/tested-edits.js';
import type { Architecture, Span } from '../../model/index.js';
import { diskFor } from './disk.js';
import { CommandError, type Host } from './host.js';
import type { Input } from './input.js';
import { sourceOf, type Label } from './load.js';
import { plural } from './output/findings.js';
import type { ObstacleEditJson, ObstacleJson } from './output/json-formats.js';
import type { Terminal } from './output/terminal.js';
import { rewrite } from './save.js';
import { withRuntime } from './simulation-pool.js';

interface LoadedDesign {
  readonly architecture: Architecture;
  readonly input: Input;
  readonly label: Label;
}

/** Applies the edits of the obstacles to the file of a design. Returns the applied ones. */
export async function fixObstacles(
  { input, label }: LoadedDesign,
  options: ObstacleOptions & { readonly decides: boolean },
  host: Host,
  terminal: Terminal,
): Promise<ObstacleJson[]> {
  if (host.variant?.set)
    throw new CommandError('--fix cannot be used with --set, because the fixes would be for values that the file does not have');
  const { removeObstacles } = await import('../../api/remove-obstacles.js');
  const { text, removed } = await withRuntime(host, terminal, (runtime) =>
    removeObstacles(sourceOf(input, host.variant), diskFor(input.path, host), options, runtime),
  );
  if (text !== input.text) await rewrite(input, text);
  return removed.map(({ obstacle: { title, reason }, place, edit }) => ({
    title,
    reason,
    ...placeJson(place, input, label),
    edits: [editJson(edit)],
    advice: null,
  }));
}

export async function obstaclesIn(
  exported: Exported,
  { architecture, input, label }: LoadedDesign,
  options: ObstacleOptions & { readonly suggest: boolean },
  host: Host,
  terminal: Terminal,
): Promise<ObstacleJson[]> {
  const all = await withRuntime(host, terminal, (runtime) =>
    listedObstacles(sourceOf(input, host.variant), diskFor(input.path, host), architecture, exported, options, runtime),
  );
  return all.map(({ title, reason, place, edits, advice }) => ({
    title,
    reason,
    ...placeJson(place, input, label),
    edits: edits.map(editJson),
    advice: edits.length > 0 ? null : advice,
  }));
}

function placeJson(place: Span | null, input: Input, label: Label): Pick<ObstacleJson, 'file' | 'line'> {
  return place ? { file: label(place.file), line: place.start.line + 1 } : { file: input.label, line: null };
}

function editJson({ fix, needsDecision }: ObstacleEdit): ObstacleEditJson {
  return {
    title: fix.title,
    price: fix.price,
    remarks: fixRemarksOf(fix),
    needsDecision,
    replacements: fix.replacements.map(({ range: { start, end }, newText }) => ({
      line: start.line + 1,
      column: start.character + 1,
      endLine: end.line + 1,
      endColumn: end.character + 1,
      text: newText,
    })),
  };
}

function placeText({ file, line }: ObstacleJson): string {
  return line === null ? file : `${file}:${line}`;
}

function editText({ title, price, remarks }: ObstacleEditJson): string {
  return [withPrice(title, price), ...remarks].join('; ');
}

export function printFixed(fixed: readonly ObstacleJson[], terminal: Terminal): void {
  for (const each of fixed) for (const edit of each.edits) terminal.note(`${placeText(each)}: ${editText(edit)}`);
  terminal.note(`${fixed.length === 0 ? 'no' : fixed.length} ${fixed.length === 1 ? 'fix' : 'fixes'} applied`);
}

/** The list that `--suggest` asks for. */
export function printObstacles(obstacles: readonly ObstacleJson[], terminal: Terminal): void {
  if (obstacles.length === 0) return;
  terminal.note(`${plural(obstacles.length, 'obstacle')} to the export:`);
  for (const each of obstacles) {
    terminal.note(`${placeText(each)}: ${each.title}`);
    for (const edit of each.edits) terminal.note(`  ${edit.needsDecision ? '--fix-all' : '--fix'}: ${editText(edit)}`);
    if (each.advice !== null) terminal.note(`  ${each.advice}`);
  }
}
