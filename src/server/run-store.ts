import type { Results } from '../modelling/metrics/results.js';
import type { Architecture } from '../model/index.js';
import { runHint, type Hint } from '../report/index.js';
import { designHash } from './design-snapshot.js';

/** The last simulation of each scenario of each file. The editor shows it beside the scenario. */
export interface RunStore {
  add(architecture: Architecture, scenario: string | null, results: Results): void;
  /** Null when there was no simulation, or when the architecture has changed since. */
  last(architecture: Architecture, scenario: string | null): Hint | null;
}

export function createRunStore(): RunStore {
  const runs = new Map<string, { readonly hash: string; readonly results: Results }>();
  const key = ({ file }: Architecture, scenario: string | null): string => JSON.stringify([file, scenario]);
  return {
    add: (architecture, scenario, results) => {
      runs.set(key(architecture, scenario), { hash: designHash(architecture), results });
    },
    last: (architecture, scenario) => {
      const run = runs.get(key(architecture, scenario));
      return run?.hash === designHash(architecture) ? runHint(run.results) : null;
    },
  };
}
