import type { CallStep, Fix } from '../../model/index.js';
import { repair } from './rule.js';
import { withPlace } from './fix-title.js';

/** A fix that writes an option of a call, with braces if the call has no options. */
export function setCallOption({ written = [], source, from, to, hasEmptyOptions }: CallStep, name: string, value: string): Fix {
  const option = `${name}: ${value}`;
  const own = written.find((each) => each.name === name);
  if (own) return repair(`Set \`${option}\` on ${from} -> ${to}`, { change: 'replace', source: own.valueSource, text: value });
  const title = withPlace(`Add \`${option}\``, `${from} -> ${to}`);
  if (hasEmptyOptions) {
    const brace = { ...source.end, character: source.end.character - '}'.length };
    return repair(title, { change: 'replace', source: { ...source, start: brace, end: brace }, text: `${option} ` });
  }
  const last = written.at(-1)?.source;
  const after = last ?? source;
  return repair(title, {
    change: 'replace',
    source: { ...after, start: after.end },
    text: last ? `, ${option}` : ` { ${option} }`,
  });
}
