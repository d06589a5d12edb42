// The owner of the question whether an inherited property or metric applies to a kind or to a component.
import { continued, messageOf, type Wording } from './advice.js';
import { memoiseByObject } from '../base/index.js';
import type { Component } from './architecture.js';
import { isOfferedMetric, type KindDeclaration } from './catalogue.js';
import { propertiesOfHost } from './guests.js';
import { KIND_WORDS, type InapplicableMetric, type InapplicableProperty, type InapplicableWord, type WordCondition } from './kind-words.js';
import { statedOperatorOf } from './operator.js';

export interface InapplicableWords {
  readonly properties: ReadonlyMap<string, InapplicableProperty>;
  readonly metrics: ReadonlyMap<string, InapplicableMetric>;
}

/** Returns the words that do not apply to a kind, with those that need a setting. A composite lacks `placed`, and gives each word its own meaning. */
export const inapplicableToKind = memoiseByObject((lineage: readonly string[]): InapplicableWords => {
  const rows = lineage.includes('placed') ? lineage.toReversed().flatMap((kind) => KIND_WORDS.get(kind) ?? []) : [];
  return {
    properties: new Map(rows.flatMap(({ properties = {} }) => Object.entries(properties))),
    metrics: new Map(rows.flatMap(({ metrics = {} }) => Object.entries(metrics))),
  };
});

const CONDITIONS: Readonly<Record<WordCondition, (component: Component) => boolean>> = {
  'managed: off': (component) => statedOperatorOf(component) === 'user',
  attached_to: ({ properties }) => properties.attached_to !== undefined,
};

/** Returns the words that do not apply to a component with its settings. */
export function inapplicableTo(component: Component): InapplicableWords {
  const ofKind = inapplicableToKind(component.lineage);
  if (ofKind.properties.size + ofKind.metrics.size === 0) return ofKind;
  const isLeft = ([name, { appliesWith }]: readonly [string, InapplicableWord]): boolean =>
    !component.redeclared?.includes(name) && !(appliesWith && CONDITIONS[appliesWith](component));
  return { properties: new Map([...ofKind.properties].filter(isLeft)), metrics: new Map([...ofKind.metrics].filter(isLeft)) };
}

/** True when a fix or the sizer may set a property. It must apply, and follow neither from a host nor from the attached machines. Its name must not belong to an own property. */
export function isOpenToFixes(component: Component, name: string): boolean {
  if (propertiesOfHost(component).includes(name) || component.redeclared?.includes(name)) return false;
  const word = inapplicableToKind(component.lineage).properties.get(name);
  return !word || (word.appliesWith === 'managed: off' && CONDITIONS[word.appliesWith](component));
}

/** A standard kind with only the words that lists for people show. */
export function withOfferedWords(kind: KindDeclaration): KindDeclaration {
  const { properties, metrics } = inapplicableToKind(kind.lineage);
  return {
    ...kind,
    properties: kind.properties.filter(({ name }) => !properties.has(name)),
    metrics: kind.metrics.filter(({ name }) => !metrics.has(name) && isOfferedMetric(name)),
  };
}

/** A sentence for each setting that gives a kind further words. */
export function conditionalWordsText({ lineage }: KindDeclaration): string[] {
  const { properties, metrics } = inapplicableToKind(lineage);
  return [...Map.groupBy([...properties, ...metrics], ([, { appliesWith }]) => appliesWith)].flatMap(([setting, words]) =>
    setting ? `With \`${setting}\`, it also has ${words.map(([name]) => `\`${name}\``).join(', ')}.` : [],
  );
}

export function inapplicableText(name: string, subject: string, word: InapplicableWord): string {
  return messageOf(inapplicableWording(name, subject, word));
}

export function inapplicableWording(name: string, subject: string, { advice }: InapplicableWord): Wording {
  return continued(`\`${name}\` does not apply to ${subject}`, ': ', advice);
}
