import { listed } from '../../../../base/index.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { restateNote, type Consequence } from './consequence.js';
import { markdownSentence, table } from '../../output/markdown.js';
import type { CoveredProtection } from '../../protections/stated.js';

const PROVIDERS = {
  export: 'This export',
  step: 'This export, after the manual step above',
  program: 'Your program',
  operator: 'Its operator, outside this export',
} as const;

const namesOf = (all: readonly CoveredProtection[]): string => listed([...new Set(all.map(({ component }) => `\`${component.id}\``))]);

/** One consequence for all components that lack a protection for the same reason. An accepted one blocks nothing. */
export function describeMissing(protections: readonly CoveredProtection[], isAccepted: (note: PlanNote) => boolean): Consequence[] {
  const missing = protections.flatMap((each) => {
    if (typeof each.coverage === 'string') return [];
    const note = { component: each.component.id, message: each.coverage.refusal };
    return { ...each, note, isBlocking: !isAccepted(note) };
  });
  return [...Map.groupBy(missing, ({ note, isBlocking }) => `${isBlocking} ${note.message}`).values()].flatMap((all): Consequence | [] => {
    const [first] = all;
    if (!first) return [];
    const { name, property, harm, note, isBlocking } = first;
    return {
      about: 'protection',
      harm,
      cause: { type: 'protection', components: all.map(({ component }) => component.id), name, property },
      message: restateNote(
        all.map(({ component }) => component.id),
        note.message,
        !isBlocking,
      ),
      restates: all.map((each) => each.note),
      isBlocking,
    };
  });
}

/** Names the protections that others provide. */
export function uncheckedNotes(protections: readonly CoveredProtection[]): string[] {
  return (['program', 'operator'] as const).flatMap((provider) => {
    const own = protections.filter(({ coverage }) => coverage === provider);
    const texts = [...Map.groupBy(own, ({ text }) => text)].map(([text, all]) => `${text} of ${namesOf(all)}`);
    const who = provider === 'program' ? 'Your programs' : 'Components outside this export';
    return texts.length > 0 ? `${who} must provide these protections, which Spandrel cannot check: ${texts.join('; ')}.` : [];
  });
}

/** The section of the README. */
export function protectionSection(protections: readonly CoveredProtection[]): string[] {
  const providerOf = ({ coverage }: CoveredProtection): string => (typeof coverage === 'string' ? PROVIDERS[coverage] : '**Missing**');
  const rows = [...Map.groupBy(protections, ({ text }) => text)].flatMap(([text, same]) =>
    [...Map.groupBy(same, providerOf)].map(([provider, all]) => [markdownSentence(text), markdownSentence(namesOf(all)), provider]),
  );
  return rows.length > 0 ? ['## Protections', table(['Protection', 'Components', 'Provided by'], rows)] : [];
}
