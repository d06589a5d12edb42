import { AstUtils, GrammarAST, GrammarUtils } from 'langium';
import { standardCatalogue } from '../../../language/index.js';
import { FUNCTIONS } from '../../../language/types/arithmetic.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { UNITS } from '../../../src/model/index.js';
import { services } from '../reading.js';
import { Drawing } from '../../accuracy/engines/drawing.js';
import { randomDesign } from '../../accuracy/engines/random-design.js';

const { kinds: KINDS } = await standardCatalogue(LIBRARY);

export function wordsIn(text: string): Set<string> {
  return new Set(text.match(/\b[a-z]\w*/gi));
}

export const KEYWORDS = [...GrammarUtils.getAllReachableRules(services.Grammar, false)]
  .flatMap((rule) => AstUtils.streamAllContents(rule).filter(GrammarAST.isKeyword).toArray())
  .map(({ value }) => value)
  .filter((word, index, all) => /^[a-z]+$/.test(word) && all.indexOf(word) === index);

/** The names of the standard kinds and types. */
export const DECLARED = LIBRARY.flatMap(({ text }) => text.match(/(?<=^(?:abstract kind|kind|type) )\w+/gm) ?? []);

/** Every word of the language: keywords, kinds, types, properties, words of choices, engines, metrics, operations, parts, functions and units. */
export const WORDS = [
  ...wordsIn(
    [
      ...KEYWORDS,
      ...DECLARED,
      ...KINDS.flatMap(({ properties, aliases }) => [...properties, ...aliases].map(({ name, type }) => `${name} ${type}`)),
      ...KINDS.flatMap(({ metrics, operations, parts }) => [...metrics.map(({ name }) => name), ...operations, ...parts]),
      ...FUNCTIONS.keys(),
      ...Object.values(UNITS).flat(),
    ].join(' '),
  ),
];

/** A random design with seven names of its own. A third of the designs import their kinds from `kinds.arch`. */
export function designWithNames(seed: number, names: readonly string[]): { readonly main: string; readonly kinds: string } {
  const draw = new Drawing(seed * 15_485_863 + 3);
  const word = (role: number): string => names[role] ?? '';
  // Roles that share a namespace have different words.
  const [server, store, flow, kind, type, member, place] = [word(0), word(1), word(2), word(3), word(4), word(5), word(6)];
  const [property, choice, inner, scenario] = [word(0), word(2), word(6), word(4)];
  const [propertyType, value] = draw.one(['text', '"eu"'], ['integer', '3'], ['duration', '5s'], ['[text]', '["a"]']);
  const kinds = `type ${type} = ${member} | other
kind ${kind} extends app_server {
  property ${property}: ${propertyType}${draw.one('', ` = ${value}`)}
  property ${choice}: ${type} = ${member}
}
kind derived extends ${kind} { replicas: 3 }
kind ${place} extends region { zones: 2 }
sql_database ${store} { replicas: 1 }
kind tier extends app_server {
  ${kind} ${inner} { replicas: replicas }
  flow enter { ${inner} -> ${store}: read }
}
`;
  const added = `users extra { rate: 5/s }
${kind} plain
${kind} titled "Titled" { replicas: 2 }
${kind} first {
  ${property}: ${value}
  ${choice}: ${draw.one(member, 'other')}
  time: 4ms
}
${kind} empty {}
${place} near "eu-west-2" {
  app_server ${server}
  derived last { time: 3ms }
}
${place} far { ${kind} nested  nested -> ${store} }
tier front { replicas: 2 }
flow ${flow} {
  extra -> first -> ${server}
  ${server} -> plain -> titled -> empty -> last -> front
  ${server} -> ${store}: write { timeout: 1s }
}
scenario ${scenario} {
  at 10s: fail ${store}.primary
  at 15s: fail near.zone(1) for 5s
  at 20s: slow ${server} by 2x
  expect p99(${flow}) < 1s
}
view own { include: kind(${kind})  exclude: [${server}] }
expect p99(${flow}) < 200ms
expect utilisation(front.${inner}) < 50%
expect cost(${server}) < $10/mo
`;
  const design = `${randomDesign(seed)}${added}`;
  const main = draw.one(`import "kinds.arch"\n${design}`, `${kinds}${design}`, `${design}${kinds}`);
  return { main, kinds };
}
