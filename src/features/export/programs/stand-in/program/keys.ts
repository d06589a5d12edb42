// Keys by popularity. The first ranks have their exact weights, and the others follow the integral of Zipf's law.
import { hashed } from './random.js';
import type { Keys } from './service.js';

const EXACT = 32;

export interface Key {
  readonly text: string;
  readonly rank: number;
  readonly probability: number;
}

/** Without a `draw` between 0 and 1, each call gets another key. */
export function drawKey({ name, count, exponent, perRequest }: Keys, seed: number, draw = Math.random()): Key {
  const power = Math.abs(1 - exponent) < 1e-6 ? 1e-6 : 1 - exponent;
  const head = Array.from({ length: Math.min(EXACT, count) }, (_, index) => (index + 1) ** -exponent);
  const start = (head.length + 0.5) ** power;
  const total = head.reduce((sum, weight) => sum + weight, ((count + 0.5) ** power - start) / power);
  let left = total * (perRequest ? hashed(`${seed} ${name}`) : draw);
  const rank = head.findIndex((weight) => (left -= weight) < 0) + 1 || Math.min(count, Math.round((start + left * power) ** (1 / power)));
  return { text: keyText(name, rank), rank, probability: rank ** -exponent / total };
}

/** Every key of the program has this prefix. */
export function keyText(name: string, rank: number): string {
  return `stand_in.${name}.${rank}`;
}
