/** An export over the folder of another version: the behaviour that stays, and the settings that change. */
import { counted, groupBy } from '../../../base/index.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { isWrittenUpTo, type PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Architecture } from '../../../model/index.js';
import type { ExportFile } from '../output/files.js';
import { digest, keptIn, MANIFEST, pathsIn, writtenFilesIn } from '../folder/manifest.js';
import { markdownSentence } from '../output/markdown.js';
import { unstoredBase } from '../folder/merge/merge-base.js';
import { FIRST_DEPLOYMENT } from '../readme/readme-parts.js';
import { keysOf } from './history.js';
import { unquoted } from './settings/brackets.js';
import { changesBetween, isShared, type Change } from './settings/changes.js';
import { correctedDefaultsIn } from './settings/corrected-defaults.js';
import { behaviourIn, ONE_TIME, singleRunsIn } from './settings/earlier-behaviour.js';
import { withCurrentProps } from './settings/earlier-constructs.js';
import { hasResources, PRESENT, resourcesOf, type Resource } from './settings/resources.js';
import { isOnlyEdited, stampOf } from './written-values.js';
import type { Decisions } from './decisions.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';

/** The last export with its behaviour. A component that was never deployed has none to keep. */
export function lastExportIn(manifest: string | null, tool: Tool, { notDeployed = [] }: Decisions): PreviousExport {
  const last = keptIn(manifest);
  const behaviour = [...(last.behaviour ?? behaviourIn(earlierResources(manifest, last), last)), ...correctedDefaultsIn(last, tool)];
  if (isWrittenUpTo('0.4.0', last.written) && ONE_TIME.test(manifest ?? ''))
    behaviour.push(...singleRunsIn(earlierResources(manifest, last)));
  const dropped = notDeployed.flatMap((component) => [...keysOf(component, [last])]);
  const isNew = last.project === null && pathsIn(manifest).length === 0;
  return {
    ...last,
    ...(isNew && { variables: [] }),
    behaviour: behaviour.filter((entry) => !dropped.some((key) => entry.startsWith(`${key}.`))),
  };
}

/** The resources of the last export. With the new `files`, only those of files that change, and without the edits of a user where that is possible. */
function earlierResources(manifest: string | null, last: PreviousExport, files?: readonly ExportFile[]): Resource[] {
  const resources = [...writtenFilesIn(manifest)].flatMap(([path, entry]) => {
    const { text, sha256 } = entry;
    if (text === null || !hasResources(path)) return [];
    const next = files?.find((each) => each.path === path)?.text;
    if (files && (next === undefined || digest(next) === sha256)) return [];
    const base = next === undefined || digest(text) === sha256 ? null : unstoredBase(entry, text, next);
    return resourcesOf({ path, text: base ?? text }, last.components);
  });
  return last.networks === undefined ? resources.map(withCurrentProps) : resources;
}

interface Upgraded {
  readonly files: readonly ExportFile[];
  readonly kept: PreviousExport;
}

/** Warns of the settings that change without an edit of the design. The manifest and the README list them until the user deletes them. */
export function withChanges(
  design: Architecture,
  exported: Upgraded,
  manifest: string | null,
  last: PreviousExport,
  { notDeployed = [] }: Decisions,
): Upgraded & { readonly notes: readonly PlanNote[] } {
  const written = stampOf(design);
  const isFirstOnAws = last.project === null && exported.kept.project !== null;
  const isExpected = isFirstOnAws || isOnlyEdited(last.written, written) || (last.written === written && notDeployed.length > 0);
  const found = isExpected
    ? []
    : changeNotes(design.name, exported, manifest, last).filter(({ component }) => !notDeployed.includes(component));
  const changes = [...new Set([...(last.changes ?? []), ...found.map(({ component, message }) => `\`${component}\`: ${message}`)])];
  if (changes.length === 0) return { files: exported.files, kept: { ...exported.kept, written }, notes: [] };
  const advice = `After their deployment, delete \`changes\` from ${MANIFEST}.`;
  const section = [
    '## Changes from earlier exports',
    `These settings changed with an upgrade of Spandrel, or without an edit of the design. ${advice}`,
    changes.map((line) => `- ${markdownSentence(line)}`).join('\n'),
  ].join('\n\n');
  return {
    files: exported.files.map((file) =>
      file.path === 'README.md'
        ? { ...file, text: file.text.replace(new RegExp(`^(?=## )(?!${FIRST_DEPLOYMENT})`, 'm'), () => `${section}\n\n`) }
        : file,
    ),
    kept: { ...exported.kept, written, changes },
    notes: [
      ...[...groupBy(found, ({ component }) => component)].map(([component, own]): PlanNote => ({
        component,
        message: own.map(({ message }) => message).join(' '),
        warning: 'action',
        isUpgrade: true,
      })),
      { component: design.name, message: `README.md lists ${counted(changes.length, 'change')} from earlier exports. ${advice}` },
    ],
  };
}

/** One note for each changed resource. */
function changeNotes(name: string, { files, kept }: Upgraded, manifest: string | null, last: PreviousExport): PlanNote[] {
  const earlier = writtenFilesIn(manifest);
  if (earlier.size === 0) return [];
  const changed = files.filter(({ path, text }) => hasResources(path) && digest(text) !== earlier.get(path)?.sha256);
  const unknown = changed.filter(({ path }) => earlier.get(path)?.text === null);
  const resources = changed.flatMap((file) => (unknown.includes(file) ? [] : resourcesOf(file, kept.components)));
  const changes = changesBetween(earlierResources(manifest, last, files), resources);
  const message = `Settings are neither kept nor compared where the earlier text is not known: ${unknown.map(({ path }) => code(path)).join(', ')}.`;
  return [
    ...[...groupBy(changes, ({ resource }) => resource)].map(([resource, own]) => ({
      component: resource.owner?.id ?? name,
      message: sentenceOf(resource, own),
    })),
    ...(unknown.length > 0 && last.written === undefined ? [{ component: name, message }] : []),
  ];
}

function sentenceOf(resource: Resource, changes: readonly Change[]): string {
  const { file, type, name } = resource;
  const subject = `${code(file.endsWith('.tf') ? `${type}.${name}` : name)}${isShared(resource) ? ` in ${code(file)}` : ''}`;
  const whole = changes.find(({ path }) => path === '');
  if (!whole)
    return `${subject} changes ${changes.map(({ path, before, after }) => `${code(path)} from ${valueText(before)} to ${valueText(after)}`).join(', ')}.`;
  const requests = whole.before ?? whole.after;
  return `${subject}${requests === PRESENT ? '' : ` for ${valueText(requests)}`} is ${whole.after === null ? 'removed' : 'new'}.`;
}

function valueText(value: string | null): string {
  if (value === null || value === PRESENT) return value === null ? 'unset' : 'set';
  return /^[\d.]+$|^Duration\.seconds\(\d+\)$/.test(value) ? value.replace(/^\D+(\d+)\)$/, '$1 s') : code(unquoted(value) || value);
}

/** Longer values are configuration files, which the comparison of the folder shows better. */
const MAX_LENGTH = 200;

function code(text: string): string {
  const short = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
  return `\`${short.replace(/[`\p{Cc}]/gu, ' ')}\``;
}
