// The interface between the entry and its roles.
import { readFileSync } from 'node:fs';
import type { Order } from './order.js';
import type { ComponentReport } from './report.js';

/** A started role. */
export interface Job {
  obey(order: Order): void;
  /** Returns the counts since the last call. */
  report(): readonly ComponentReport[];
}

/** The data of a component, from a list in the folder `stand-in`. */
export function dataOf(list: string, id: string): unknown {
  const found = (JSON.parse(readFileSync(`stand-in/${list}.json`, 'utf8')) as { id: string }[]).find((each) => each.id === id);
  if (!found) throw new Error(`stand-in/${list}.json has no ${id}.`);
  return found;
}
