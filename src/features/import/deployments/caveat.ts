// The distance between the imported deployment and production.
import { shortList } from '../../../base/index.js';
import { only, unique } from '../data.js';
import { join, type Disk } from '../input/disk.js';
import { isProgram } from '../kinds.js';
import type { Component, Notes } from '../system.js';
import type { Choice } from './choose.js';
import { developmentSign, isTransient } from './development.js';
import { isFoundDrawing } from './drawings.js';
import { isAside, PRODUCTION, stagesIn, stemOf } from './stages.js';

export interface Caveat {
  /** True when only a set-up for development or tests was read. */
  readonly development: boolean;
  /** Says that the design is not production, or may lack a part of it. It has no full stop. */
  readonly caveat: string | null;
}

/** Judges the chosen sources, and asks for production if they are not all of it. */
export function caveatOf(choice: Choice, components: readonly Component[], paths: readonly string[], disk: Disk, notes: Notes): Caveat {
  const { sources, chosen } = choice;
  const stage = choice.stage ?? only([...notes.stages]);
  const gaps = gapsOf(choice, components, paths, notes);
  const files = chosen.length > 0 ? chosen : unique(sources.map(({ path }) => path));
  const hasPrograms = components.some((each) => isProgram(each) || each.kind === 'box');
  let sign = /^(?:development|local|test)$/.test(stage ?? '') ? shortList(files, 1) : undefined;
  if (stage === undefined && sources.every(({ format }) => format === 'Docker Compose')) {
    sign = developmentSign(sources, disk);
    if (gaps.length > 0 && !hasPrograms) sign ??= `${shortList(files, 1)} runs no program`;
    if (gaps.length > 0 && isTransient(sources)) sign ??= `${shortList(files, 1)} builds its programs and does not restart them`;
  }
  const unread = shortList(
    [...Map.groupBy(gaps, ([, noun]) => noun)].map(
      ([noun, own]) =>
        `${noun} (${shortList(
          own.map(([path]) => path),
          1,
        )})`,
    ),
    3,
  );
  let scope: string | undefined;
  if (sources.some(isFoundDrawing)) scope = `Only a drawing was read: ${shortList(files, 1)}`;
  else if (sign !== undefined) scope = `Only a development set-up was read: ${sign}`;
  else if ((stage ?? PRODUCTION) !== PRODUCTION) scope = `Only ${stage ?? ''} was read, not production`;
  else if (choice.isAside === true) scope = `Only an example was read: ${shortList(files, 1)}`;
  if (scope !== undefined) {
    notes.questions.add('deployment', 'Where is production defined, and how does it differ from this design?', [
      ...gaps.map(([path]) => path),
      ...files,
    ]);
    return {
      development: sign !== undefined && !sources.some(isFoundDrawing),
      caveat: gaps.length > 0 ? `${scope}. Not read: ${unread}` : scope,
    };
  }
  if (gaps.length > 0) {
    for (const [noun, own] of [...Map.groupBy(gaps, ([, each]) => each)].slice(0, 3))
      notes.questions.add(
        'deployment',
        `What does production run beside this design? Not read: ${noun}.`,
        own.map(([path]) => path),
      );
    return { development: false, caveat: `Production may differ or have more. Not read: ${unread}` };
  }
  if (hasPrograms || chosen.length === 0) return { development: false, caveat: null };
  notes.questions.add('deployment', 'Where are the programs deployed that use these components?', files);
  return { development: false, caveat: 'No application was found, only its infrastructure' };
}

/** The files that may define production and are not in the design, each with a noun for its content. */
function gapsOf(
  { others, sources }: Choice,
  components: readonly Component[],
  paths: readonly string[],
  notes: Notes,
): (readonly [string, string])[] {
  const roots = paths.map((path) => `${join('.', path)}/`);
  const stageOf = stagesIn([...notes.gaps.keys()]);
  const unread = [...notes.gaps].filter(([path]) => {
    const inner = path.slice(roots.find((root) => path.startsWith(root))?.length ?? 0);
    return !isAside(inner) && (stageOf(inner) ?? PRODUCTION) === PRODUCTION;
  });
  const names = new Set(components.map(({ name }) => stemOf(name)));
  const read = new Set(sources.map(({ path }) => path));
  const isCompose = sources.every(({ format }) => format === 'Docker Compose');
  const apart = others
    .flatMap(({ parts, stage = PRODUCTION, isAside: aside }) => (aside || stage !== PRODUCTION ? [] : parts))
    .filter(
      (part) =>
        (part.platform !== 'compose' || part.stage === PRODUCTION) &&
        part.isOptional !== true &&
        !part.sources.some(({ path }) => read.has(path)) &&
        part.components.filter(({ name }) => isCompose || !names.has(stemOf(name))).length * 2 > part.components.length,
    );
  return [...unread, ...unique(apart.map((part) => only(part.paths) ?? part.folder)).map((path) => [path, 'another deployment'] as const)];
}
