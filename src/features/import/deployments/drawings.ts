import { shortList } from '../../../base/index.js';
import { sorted } from '../data.js';
import { DRAWING_FORMATS } from '../drawings/index.js';
import type { Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { LimitError } from '../limits.js';
import { ImportError, leaveOut, leaveOutFile, newNotes, type Notes } from '../system.js';
import { chooseDeployments, type Choice, type Reader } from './choose.js';

/** True for a drawing that lies in a named folder. */
export function isFoundDrawing({ format, named }: Source): boolean {
  return !named && DRAWING_FORMATS.some((each) => each === format);
}

/** Chooses the deployments of the folders. Without any, it chooses their largest drawing. An update stays with its drawing. */
export function chooseSources(
  all: readonly Source[],
  paths: readonly string[],
  earlier: readonly string[],
  read: Reader,
  disk: Disk,
  notes: Notes,
): Choice {
  const drawings = all.filter(isFoundDrawing);
  const recorded = drawings.find(({ path }) => earlier.includes(path));
  const rest = all.filter((source) => (recorded ? source.named : !isFoundDrawing(source)));
  const choice = chooseDeployments(rest, paths, earlier, read, disk, notes);
  if (drawings.length === 0) return choice;
  for (const { path } of drawings) notes.contents.files.set(path, 'other');
  const componentsOf = (sources: readonly Source[]) => read(sources, disk, newNotes()).flatMap(({ components }) => components);
  const sizeOf = (drawing: Source): number => {
    try {
      const components = componentsOf([drawing]);
      // A chart of a process has only boxes that nothing identifies.
      return components.some(({ kind }) => kind !== 'app_server') ? components.length : 0;
    } catch (error) {
      if (!(error instanceof ImportError) || error instanceof LimitError) throw error;
      leaveOutFile(notes, error.message);
      return 0;
    }
  };
  const sized = recorded || componentsOf(choice.sources).length > 0 ? [] : drawings.map((drawing) => ({ drawing, size: sizeOf(drawing) }));
  // The diagrams beside a workspace are mostly generated from it.
  const [largest] = sorted(sized, ({ drawing, size }) => [drawing.format !== 'Structurizr DSL', -size]).filter(({ size }) => size > 0);
  const main = recorded ?? largest?.drawing;
  const others = drawings.filter((each) => each !== main).map(({ path }) => path);
  if (others.length > 0) leaveOut(notes, `${main ? 'other ' : ''}drawings: ${shortList(others, 3)}`, 'to import one, name it');
  return main ? { ...choice, sources: [...choice.sources, main], chosen: [main.path] } : choice;
}
