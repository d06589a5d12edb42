import { counted, listed, shortList, sumBy } from '../../../../base/index.js';
import { gapsOf } from '../../../../catalogue/aws-plan/tracing/gaps.js';
import { noteLine, type PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { expectationCountText } from '../../../../analysis/judge/index.js';
import { isKind, type Architecture } from '../../../../model/index.js';
import { README } from '../../output/files.js';
import type { Draft, Exported } from '../draft.js';
import { fittingCount } from '../../readme/first-screen.js';
import { markdownSentence, table } from '../../output/markdown.js';
import { differencesSection, FIRST_DEPLOYMENT, folderSection, upgradeSection } from '../../readme/readme-parts.js';
import { describeMissing, protectionSection, uncheckedNotes } from './missing-protections.js';
import type { AsDeployed } from './as-deployed.js';
import { brokenFlows } from './broken-flows.js';
import { changeTexts } from './change-text.js';
import { joinConsequences, restateNote, type Consequence } from './consequence.js';
import { byHarm } from './ranking.js';
import type { UnusedValues, Stated } from './unused-values.js';
import { requiredSteps } from './manual-steps.js';
import { listOmissions } from './omissions.js';
import { isSet } from '../../../../catalogue/contracts/stated-values.js';

/** The costly part of the differences. */
export interface Judgement {
  /** Null for a target that is not judged, and when the user skips it. */
  readonly judged: AsDeployed | null;
  readonly values: UnusedValues;
}

const SKIPPED: Consequence = {
  about: 'unknown',
  harm: 'outage',
  message: 'The design was not judged as deployed, so its expectations, its capacity and its added cost are not known.',
  isBlocking: true,
};

const AS_DEPLOYED = '## As deployed';

const ASSUMED = 'The verdicts assume that you take all steps. They ignore your inputs and your edits.';

const UNFINISHED = '**Warning.** The export had not finished comparing these files with the design. If it has ended, export again.';

/** The values that a note accounts for. */
export function explainedValues({ noted }: Draft): Stated[] {
  return noted.flatMap(({ component, properties = [] }) => properties.map((name) => ({ subject: component, name })));
}

/** Adds the differences from the design to an export and to its README. Missing protections and broken flows need no judgement. */
export function withDifferences(design: Architecture, draft: Draft, judgement?: Judgement): Exported {
  const { exported, plan, deployment, protections } = draft;
  const accepted = new Set(exported.accepted?.map(noteLine));
  const isAccepted = (note: PlanNote): boolean => accepted.has(noteLine(note));
  const unprotected = describeMissing(protections, isAccepted);
  if (exported.files.length === 0) return { ...exported, consequences: unprotected, omissions: listOmissions(design, draft, []) };
  const gaps = plan ? gapsOf(design, plan) : [];
  const { judged = null, values = { unused: [], untried: 0 } } = judgement ?? {};
  const missing = values.unused;
  const skipped = (plan ?? deployment) && !judged ? [SKIPPED] : [];
  const broken = exported.warnings.filter(({ warning, hazard }) => hazard ?? (warning === 'broken' || warning === 'unjudged'));
  const consequences = byHarm([
    ...unprotected,
    ...requiredSteps(design, exported.warnings),
    ...broken.map((note): Consequence => ({
      about: subjectOf(note),
      harm: note.harm ?? (note.hazard?.type === 'exposure' ? 'exposure' : 'outage'),
      cause: { type: 'warning', note },
      message: restateNote([note.component], note.message, isAccepted(note)),
      restates: [{ component: note.component, message: note.message }],
      isBlocking: !isAccepted(note),
    })),
    ...(judged?.consequences ?? brokenFlows(gaps)),
    ...skipped,
  ]);
  const remarks = [
    ...(plan && design.components.some((each) => isKind(each, 'data_store') && isSet(each, 'encryption'))
      ? ['Stored data is always encrypted on AWS, whatever `encryption` says.']
      : []),
    ...(values.untried > 0
      ? [`The effect of ${counted(values.untried, 'value')} on this export was not tested, because the design is large.`]
      : []),
  ];
  const completed = (readme: string): string => {
    const paragraphs = (plan ? withoutRestated(readme, plan.notes, consequences) : readme).trimEnd().split('\n\n');
    const [title = '', origin = '', ...rest] = paragraphs;
    // The heading and the list of the steps stay at the top.
    const head = [title, origin, ...(judgement ? [] : [UNFINISHED]), ...(rest[0] === FIRST_DEPLOYMENT ? rest.splice(0, 2) : [])];
    const first = [...firstSection(design, joinConsequences(consequences), judged, plan && head), ...protectionSection(protections)];
    const sections = [
      ...head.toSpliced(2, 0, ...upgradeSection(exported.kept?.steps ?? [])),
      ...first,
      ...folderSection(listFolderNotes(draft, consequences)),
    ];
    return `${[...sections, ...rest, ...lastSection(missing), ...remarks].join('\n\n')}\n`;
  };
  return {
    ...exported,
    files: exported.files.map((file) => (file.path === README ? { ...file, text: completed(file.text) } : file)),
    notes: [
      ...exported.notes,
      ...[
        ...(judged?.failedBefore ?? []),
        ...(judged?.predictions ?? []),
        ...unaffectedNotes(judged),
        ...uncheckedNotes(protections),
        ...missingNotes(missing),
        ...remarks,
      ].map((note) => `${design.name}: ${note}`),
    ],
    warnings: byHarm(exported.warnings),
    omissions: listOmissions(design, draft, gaps),
    ...(judged && judged.verdicts.length > 0 && { verdict: verdictText(design, judged, consequences, 'in the README') }),
    // A host shows these while the judgement runs.
    consequences: judgement ? consequences : consequences.filter((each) => each !== SKIPPED),
  };
}

/** The losses, and the notes that neither the target nor another section has put into the README. */
function listFolderNotes({ exported, noted }: Draft, consequences: readonly Consequence[]): string[] {
  const restated = consequences.flatMap(({ restates = [] }) => restates);
  const shown = new Set([...[...noted, ...restated].map(noteLine), ...(exported.kept?.steps ?? [])]);
  return [
    ...exported.losses.map(({ component, message, protection, migration }) => `${component}: ${message} ${protection} ${migration}`),
    ...[...exported.warnings.map(noteLine), ...exported.notes].filter((note) => !shown.has(note)),
  ];
}

function subjectOf({ warning, hazard }: PlanNote): Consequence['about'] {
  if (hazard?.type === 'exposure') return 'protection';
  return warning === 'unjudged' ? 'unknown' : 'flow';
}

function verdictText(
  design: Architecture,
  { verdicts, onBrokenFlows, unaffected }: AsDeployed,
  consequences: readonly Consequence[],
  place: string,
): string {
  const unjudged = sumBy(design.scenarios, ({ name, expectations }) => (unaffected.includes(name) ? expectations.length : 0));
  const rest = unjudged === 0 ? '' : ` ${unjudged} more ${unjudged === 1 ? 'is' : 'are'} not judged, and may fail.`;
  if (onBrokenFlows.length > 0)
    return `As deployed, ${expectationCountText(verdicts)}. ${shortList(onBrokenFlows)} cannot hold until the flows ${place} are fixed.${rest}`;
  const condition = consequences.some(({ about }) => about === 'flow') ? `, once the flows ${place} are fixed` : '';
  return `As deployed, ${expectationCountText(verdicts)}${condition}.${rest}`;
}

/** The table of notes leaves out those that the first section has. */
function withoutRestated(readme: string, notes: readonly PlanNote[], consequences: readonly Consequence[]): string {
  const restated = consequences.flatMap(({ restates = [] }) => restates);
  const further = notes.filter(
    (note) => !restated.some(({ component, message }) => component === note.component && message === note.message),
  );
  return readme.replace(differencesSection(notes), () => differencesSection(further));
}

/** With the paragraphs `above` it, the list ends on their screen, and a second section has the items of the least harm. */
function firstSection(
  design: Architecture,
  consequences: readonly Consequence[],
  judged: AsDeployed | null,
  above: readonly string[] | null,
): string[] {
  const bullets = (start: string, sentences: readonly string[] = []): string[] => sentences.map((each) => start + markdownSentence(each));
  const warnings = consequences.map(
    ({ about, message, isBlocking }) => `- ${isBlocking || about === 'protection' ? '**Warning.** ' : ''}${markdownSentence(message)}`,
  );
  const verdict = (place: string): string[] => {
    if (!judged) return [];
    const conditions = [...guessNotes(design, judged), ...(above ? [ASSUMED] : [])];
    if (judged.verdicts.length > 0) return [`- ${verdictText(design, judged, consequences, place)}`, ...bullets('  - ', conditions)];
    return design.scenarios.every(({ expectations }) => expectations.length === 0) ? ['- The design has no expectations to judge.'] : [];
  };
  const details = [
    ...bullets('  - ', judged?.failedBefore),
    ...bullets('  - ', judged?.predictions),
    ...bullets('- ', unaffectedNotes(judged)),
  ];
  const items = [...warnings, ...verdict('above'), ...details];
  if (items.length === 0) return [];
  const rows = changeTexts(design, judged?.changes ?? []).map(([id, values]) => [`\`${id}\``, markdownSentence(values)]);
  const values = rows.length > 0 ? [...(above ? ['### Values of the judgement'] : []), table(['Component', 'Judged with'], rows)] : [];
  const start = [...(above ?? []), AS_DEPLOYED, ''].join('\n\n').slice(0, -1);
  if (!above || fittingCount([start], items) === items.length) return [AS_DEPLOYED, items.join('\n'), ...values];
  const movable = [...warnings, ...details];
  const more = (count: number): string => `- [${counted(count, 'further item')}](#further-conditions) did not fit here.`;
  const fixed = verdict('in this README');
  const count = fittingCount([start, ...fixed, more(movable.length)], movable);
  const shown = [...warnings.slice(0, count), ...fixed, ...movable.slice(warnings.length, count), more(movable.length - count)];
  const further = movable.slice(count).map((item) => item.trimStart());
  return [AS_DEPLOYED, shown.join('\n'), '### Further conditions', further.join('\n'), ...values];
}

/** A test of the guesses would make the export slower, so a pass here can lack the condition that `solve` gives it. */
function guessNotes(design: Architecture, { verdicts, predictions }: AsDeployed): string[] {
  const hasPass = predictions.length === 0 && verdicts.some(({ passed, unit }) => passed === true && unit !== 'USD/mo');
  const command = design.scenarios.length > 0 ? 'spandrel solve --all' : 'spandrel solve';
  return hasPass ? [`The export does not test the guesses behind a pass. \`${command}\` shows the conditions.`] : [];
}

function unaffectedNotes(judged: AsDeployed | null): string[] {
  const names = judged?.unaffected.map((name) => `\`${name}\``) ?? [];
  if (names.length === 0) return [];
  return [
    `No difference reaches the scenario${names.length > 1 ? 's' : ''} ${listed(names)}, so the export has no verdict for ${names.length > 1 ? 'them' : 'it'}. Run \`spandrel solve --all\`.`,
  ];
}

function rowsOf(missing: readonly Stated[]): [string, string][] {
  return [...Map.groupBy(missing, ({ subject }) => subject)].map(([subject, own]) => [
    subject,
    own.map(({ name }) => `\`${name}\``).join(', '),
  ]);
}

function missingNotes(missing: readonly Stated[]): string[] {
  const rows = rowsOf(missing).map(([subject, names]) => `${subject} (${names})`);
  return rows.length > 0 ? [`These settings are not exported: ${rows.join(', ')}.`] : [];
}

function lastSection(missing: readonly Stated[]): string[] {
  const rows = rowsOf(missing).map(([subject, names]) => [`\`${subject}\``, names]);
  if (rows.length === 0) return [];
  return [
    '## Settings that are not exported',
    'Any other value gives the same files. Check each one in the running system.',
    table(['Subject', 'Settings'], rows),
  ];
}
