/** The environments that inherit the edits of a base design. */
import { solveCandidate } from '../../../analysis/judge/index.js';
import { isDeepEqual, listed, oneLine } from '../../../base/index.js';
import { asWritten, type Architecture, type Change } from '../../../model/index.js';
import { runGapOf } from '../../../analysis/measure/index.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { Edit, Obstacle } from '../answer.js';
import type { DesignText } from '../../edits/design-text.js';
import { spaceOf } from './cheapest.js';
import type { Space } from './space.js';
import { changesFor, sizeOf, variablesOf, type Choice, type Variable } from '../../edits/variables.js';

/** An environment whose sizes the edits would change. */
export interface Heir {
  readonly environment: string;
  readonly sizes: readonly InheritedSize[];
  /** The reason why it keeps these sizes. Null when it takes the new ones. */
  readonly reason: string | null;
}

interface InheritedSize {
  readonly variable: Variable;
  readonly component: string;
  readonly property: string;
  /** The text of its value without the edits. */
  readonly value: string;
}

export interface Inheritance {
  readonly heirs: readonly Heir[];
  /** The changes of the text that keep the sizes of environments. */
  readonly overrides: readonly Change[];
  /** An environment that needs its sizes and cannot keep them. The edits must not be applied then. */
  readonly obstacle: Obstacle | null;
}

export const NO_INHERITANCE: Inheritance = { heirs: [], overrides: [], obstacle: null };

/** Judges each environment with the edits, by solver and checks. One that gets worse than its requirements keeps its sizes. */
export async function inheritanceOf(text: DesignText, space: Space, choice: Choice): Promise<Inheritance> {
  const { environment: chosen, set, environments = [], file } = text.architecture;
  if (chosen !== undefined || set) return NO_INHERITANCE;
  const changes = changesFor(space.variables, choice);
  const heirs: Heir[] = [];
  const overrides: Change[] = [];
  const keeping: (readonly [Heir, Architecture])[] = [];
  for (const { name: environment } of environments) {
    const before = await text.loadIn(environment, []);
    // An environment with errors in its text has no sizes. `check` reports it.
    if (!before) continue;
    const after = await text.loadIn(environment, changes);
    const sizes = inheritedSizes(space.variables, choice, before, after);
    if (sizes.length === 0) continue;
    const heir = { environment, sizes, reason: after ? lossOf(before, after, space) : 'its text has an error' };
    heirs.push(heir);
    if (heir.reason === null) continue;
    keeping.push([heir, before]);
    const settings = sizes.map(({ component, property, value }): Change => ({ change: 'set', component, property, value }));
    for (const { range, newText } of await text.replacementsIn(environment, settings))
      overrides.push({ change: 'replace', source: { file, ...range }, text: newText });
  }
  for (const [{ environment, reason }, before] of keeping) {
    const kept = await text.loadIn(environment, [...changes, ...overrides]);
    if (kept && inheritedSizes(space.variables, choice, before, kept).length === 0) continue;
    const problem = `the environment ${environment} inherits the edits, and no override keeps its sizes; with the edits, ${reason ?? ''}`;
    return { ...NO_INHERITANCE, obstacle: { type: 'environment', text: problem, isRemoved: false } };
  }
  return { heirs, overrides, obstacle: null };
}

/** The properties that the edits change in an environment, each once. `after` is null when they add an error to it. */
function inheritedSizes(variables: readonly Variable[], choice: Choice, before: Architecture, after: Architecture | null): InheritedSize[] {
  const sizes = new Map<string, InheritedSize>();
  for (const [index, variable] of variables.entries()) {
    for (const { property: own } of sizeOf(variable, choice[index]).settings) {
      const property = variable.parameter ?? own;
      for (const component of variable.parameter === null ? variable.components : [variable.statement.id]) {
        const [was, now] = [componentAt(before, component), after && componentAt(after, component)];
        const written = was?.written.findLast(({ name }) => name === property);
        if (!was || written?.environment !== undefined || (now && isDeepEqual(was.properties[property], now.properties[property])))
          continue;
        const [name, text] = written ? asWritten(written) : [property];
        const value = text === undefined ? sizeOf(variable, variable.written).text : withOldConstants(text, before, after);
        sizes.set(`${component} ${property}`, { variable, component, property: name, value });
      }
    }
  }
  return [...sizes.values()];
}

/** A text with the old value in place of each constant that the edits change. */
function withOldConstants(text: string, before: Architecture, after: Architecture | null): string {
  return text.replace(/\b[a-z_]\w*\b(?!\s*:)/gi, (word) => {
    const [was, now] = [before, after].map((design) => design?.constants?.find(({ name }) => name === word)?.text);
    return was === undefined || was === now ? word : was;
  });
}

/** The first requirement that an environment misses with the edits, unless it misses it by as much without them. */
function lossOf(before: Architecture, after: Architecture, { judge: base }: Space): string | null {
  const solved = solveCandidate(before);
  if (runGapOf(solved) ?? runGapOf(solveCandidate(after))) return 'it cannot be solved';
  const { judge } = spaceOf(before, variablesOf(before, solved), base.headroom, base.severities);
  const missed = new Map(judge.violations(before).map(({ type, key, ratio }) => [`${type} ${key}`, ratio]));
  const worse = judge.violations(after).find(({ type, key, ratio }) => ratio > (missed.get(`${type} ${key}`) ?? -1));
  return worse?.text ?? null;
}

/** Adds the effects of an edit on the environments. */
export function withHeirs(edit: Edit, heirs: readonly Heir[]): Edit {
  const effects = heirs.flatMap(({ environment, sizes, reason }) => {
    const own = sizes.filter(({ variable }) => variable.statement.id === edit.component);
    if (own.length === 0) return [];
    if (reason === null)
      return `the environment ${environment} inherits the edit; solver and checks find no new problem there, and it was not simulated`;
    const values = listed([...new Set(own.map(({ property, value }) => `\`${property}: ${oneLine(value)}\``))]);
    return `the environment ${environment} keeps ${values} in an override; with the edits, ${reason}`;
  });
  return { ...edit, effects: [...edit.effects, ...effects] };
}
