import { counted, groupBy } from '../../../base/index.js';
import { expectationCountText } from '../../../catalogue/contracts/scenarios/expectation-text.js';
import type { Architecture } from '../../../model/index.js';
import type { Draft, Exported } from '../index.js';
import { markdownSentence, table } from '../markdown.js';
import { protectionSection, refusalsOf, uncheckedNotes } from '../protections/report.js';
import { protectionsOf } from '../protections/stated.js';
import { asDeployed, type AsDeployed } from './as-deployed.js';
import { changeTexts } from './change-text.js';
import type { Consequence } from './consequence.js';
import { byHarm } from './ranking.js';
import { unusedValues, type UnusedValues } from './unused-values.js';

/** Adds the consequences of an export and the values that it does not use, also to its README. It can simulate for some seconds. */
export function withDifferences(design: Architecture, { target, exported, plan, protects, outputOf }: Draft): Exported {
  const protections = protects ? protectionsOf(design, protects) : [];
  if (exported.files.length === 0) return { ...exported, consequences: refusalsOf(protections) };
  const judged = plan && asDeployed(design, plan);
  const broken = exported.warnings.filter(({ warning }) => warning === 'broken');
  const consequences = byHarm([
    ...refusalsOf(protections),
    ...broken.map(({ component, message, harm = 'outage' }): Consequence => ({
      about: 'flow',
      harm,
      message: `\`${component}\`: ${message}`,
      isBlocking: true,
    })),
    ...(judged?.consequences ?? []),
    ...(target === 'kubernetes' || target === 'compose' ? [notJudged(design)] : []),
  ]);
  const named = [...exported.notes, ...protections.map(({ component, text }) => `${component.id}: ${text}`)];
  const values = unusedValues(design, outputOf, named, new Set(plan?.unbuilt?.map(({ component }) => component)));
  const remarks = [
    ...(plan && values.unused.some(({ name }) => name === 'encryption')
      ? ['Stored data is always encrypted on AWS, whatever `encryption` says.']
      : []),
    ...(values.untried > 0
      ? [`The effect of ${counted(values.untried, 'value')} on this export was not tested, because the design is large.`]
      : []),
  ];
  const completed = (readme: string): string => {
    const [title = '', origin = '', ...rest] = readme.trimEnd().split('\n\n');
    const first = [...firstSection(design, consequences, judged), ...protectionSection(protections)];
    return `${[title, origin, ...first, ...rest, ...lastSection(values), ...remarks].join('\n\n')}\n`;
  };
  return {
    ...exported,
    files: exported.files.map((file) => (file.path === 'README.md' ? { ...file, text: completed(file.text) } : file)),
    notes: [
      ...exported.notes,
      ...[...(judged?.failedBefore ?? []), ...uncheckedNotes(protections), ...unusedNotes(values), ...remarks].map(
        (note) => `${design.name}: ${note}`,
      ),
    ],
    warnings: byHarm(exported.warnings),
    consequences,
  };
}

function notJudged(design: Architecture): Consequence {
  const count = [design, ...design.scenarios].flatMap(({ expectations }) => expectations).length;
  const subject = count > 0 ? `${counted(count, 'expectation')} ${count > 1 ? 'are' : 'is'}` : 'its capacity and availability are';
  const message = `Spandrel does not judge this target, so ${subject} not known as deployed.`;
  return { about: 'unknown', harm: 'outage', message, isBlocking: count > 0 };
}

function firstSection(design: Architecture, consequences: readonly Consequence[], judged: AsDeployed | null): string[] {
  const items = consequences.map(({ message, isBlocking }) => `- ${isBlocking ? '**Warning.** ' : ''}${markdownSentence(message)}`);
  if (judged) {
    const condition = consequences.some(({ about }) => about === 'flow') ? ', once the flows above are repaired' : '';
    items.push(
      judged.verdicts.length > 0
        ? `- As deployed, ${expectationCountText(judged.verdicts)}${condition}.`
        : '- The design has no expectations to judge.',
      ...judged.failedBefore.map((sentence) => `  - ${markdownSentence(sentence)}`),
    );
  }
  const rows = changeTexts(design, judged?.changes ?? []).map(([id, values]) => [`\`${id}\``, markdownSentence(values)]);
  return items.length === 0
    ? []
    : ['## As deployed', items.join('\n'), ...(rows.length > 0 ? [table(['Component', 'Judged with'], rows)] : [])];
}

function rowsOf({ unused }: UnusedValues): [string, string][] {
  return [...groupBy(unused, ({ subject }) => subject)].map(([subject, own]) => [subject, own.map(({ name }) => `\`${name}\``).join(', ')]);
}

function unusedNotes(values: UnusedValues): string[] {
  const rows = rowsOf(values).map(([subject, names]) => `${subject} (${names})`);
  return rows.length > 0 ? [`These values set nothing in this export: ${rows.join(', ')}.`] : [];
}

function lastSection(values: UnusedValues): string[] {
  const rows = rowsOf(values).map(([subject, names]) => [`\`${subject}\``, names]);
  if (rows.length === 0) return [];
  return [
    '## Values that set nothing',
    'Other values give the same resources. They describe the load or your application, or the export has one setting for all of them.',
    table(['Subject', 'Values'], rows),
  ];
}
