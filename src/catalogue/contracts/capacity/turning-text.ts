// Words a guess that ends an excess, with its threshold. Findings and verdicts share these clauses.
import { counted } from '../../../base/index.js';
import type { Architecture } from '../../../model/index.js';
import { presentSize } from '../deployment/machine.js';
import type { BaseUnit } from '../metrics/unit.js';
import { componentAt } from '../view.js';
import { amountText } from './calculation-text.js';
import type { TurningGuess } from './turning-guesses.js';

interface TurningClauses {
  /** The clause after "unless". */
  readonly needed: string;
  /** `1 is assumed`. */
  readonly assumed: string;
  /** The clause after "the results assume that". */
  readonly present: string;
}

/** The threshold as a whole count, or with two digits. It is rounded to the side on which the demand fits. */
export function roundedThreshold({ side, figure: { unit }, threshold }: TurningGuess): number {
  const scale = unit === 'B' ? 1024 ** Math.max(0, Math.floor(Math.log2(threshold) / 10)) : 1;
  const step = unit === '1' && threshold >= 1 ? 1 : scale * 10 ** (Math.floor(Math.log10(threshold / scale)) - 1);
  return threshold > 0 ? step * (side === 'limit' ? Math.ceil(threshold / step) : Math.floor(threshold / step)) : 0;
}

/** True when the figure is the value of the guessed property, and not a result of it. */
export function isPropertyValue({ origin, figure }: TurningGuess, architecture: Architecture): boolean {
  const owner = origin.isDerived ? null : componentAt(architecture, origin.component);
  const value = owner && presentSize(owner, origin.property);
  return typeof value === 'number' && Math.abs(value - figure.value) <= 1e-9 * value;
}

const FIGURE_NAMES: Partial<Record<BaseUnit, string>> = { s: 'the time', '1/s': 'the rate', B: 'the size', 'B/s': 'the bandwidth' };
/** The labels of the figures that count the devices of one machine. */
const DEVICES = ['disk', 'link'];

export function turningClausesOf(guess: TurningGuess, architecture: Architecture): TurningClauses {
  const { origin, side, figure } = guess;
  const { component, property } = origin;
  const bound = `${side === 'limit' ? 'at least' : 'at most'} ${amountText(roundedThreshold(guess), figure.unit)}`;
  const present = amountText(figure.value, figure.unit);
  if (property === 'instance' && figure.value === 1 && DEVICES.includes(figure.label ?? '')) {
    const assumed = `${component} has the default \`instance\``;
    return {
      needed: `the ${figure.label} of each machine of ${component} is ${bound} times as fast`,
      assumed: `its \`instance\` is a guess`,
      present: assumed,
    };
  }
  if (!isPropertyValue(guess, architecture)) {
    // The guess is only a part of such a time, so the threshold must not read as its value.
    const isTotal = side === 'demand' && figure.unit === 's';
    const usual = side === 'limit' && figure.unit === '1' ? 'the limit' : (FIGURE_NAMES[figure.unit] ?? 'the number');
    const name = isTotal ? 'the total time' : usual;
    const assumed = `the guessed \`${property}\` of ${component} gives ${isTotal ? 'a total of ' : ''}${present}`;
    return { needed: property === 'threads' ? `${component} has ${bound} consumers` : `${name} is ${bound}`, assumed, present: assumed };
  }
  const assumed = `${present} is assumed`;
  if (property !== 'cores' && property !== 'partitions') {
    const start = `the \`${property}\` of ${component} is`;
    return { needed: `${start} ${bound}`, assumed, present: `${start} ${present}` };
  }
  const start = `${property === 'cores' ? 'each replica of ' : ''}${component} has`;
  return { needed: `${start} ${bound} \`${property}\``, assumed, present: `${start} ${counted(figure.value, property.slice(0, -1))}` };
}
