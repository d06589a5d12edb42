// The last lines of a judging command, and its exit code.
import { hasUntestedGuess, verdictForm } from '../../../analysis/judge/index.js';
import { findMainReason, type AskedDesign, type Outcome, type OutcomeReason } from '../../../api/outcome.js';
import { shortList } from '../../../base/index.js';
import { EXIT } from '../host.js';
import { plural } from './findings.js';
import type { Terminal } from './terminal.js';

const MOST_NAMES = 3;

interface Ending {
  readonly designs: readonly AskedDesign[];
  readonly outcome: Outcome;
  /** False with `--no-fail`. */
  readonly fail: boolean;
}

/** Prints the weak passes and the reasons of an outcome. Returns the exit code. The reasons for a code above 0 ignore `--quiet`. */
export function printOutcome({ designs, outcome, fail }: Ending, terminal: Terminal): number {
  const runs = designs.flatMap((design) => design.runs);
  const expectations = runs.flatMap((run) => run.expectations);
  const conditional = expectations.filter((each) => verdictForm(each) === 'holds if').length;
  if (conditional > 0) terminal.note(`! ${plural(conditional, 'expectation')} ${conditional === 1 ? 'holds' : 'hold'} on a condition`);
  const untested = expectations.filter(hasUntestedGuess).length;
  if (untested > 0) terminal.note(`! ${plural(untested, 'expectation')} passed with untested guesses, which --details lists`);
  const exit = fail ? exitOfOutcome(outcome) : EXIT.fine;
  const print = exit === EXIT.fine ? terminal.note : terminal.error;
  const places = { scenario: runs.length > designs.length, environment: designs.length > 1 };
  for (const line of describeReasons(outcome, places)) print(line);
  return exit;
}

function exitOfOutcome(outcome: Outcome): number {
  const reason = findMainReason(outcome);
  if (reason === null) return EXIT.fine;
  return reason === 'error' ? EXIT.errors : EXIT.expectation;
}

/** The kinds of places of which a command has judged several. Its lines name only those. */
interface Places {
  readonly scenario: boolean;
  readonly environment: boolean;
}

/** One line for the reasons of one type in one run. */
function describeReasons({ reasons }: Outcome, places: Places): string[] {
  const groups = Map.groupBy(reasons, ({ type, scenario, environment }) => JSON.stringify([type, scenario, environment]));
  return [...groups.values()].flatMap((group) => (group[0] ? describeGroup(group[0], group, places) : []));
}

function describeGroup({ type, text, scenario, environment }: OutcomeReason, group: readonly OutcomeReason[], places: Places): string {
  const inEnvironment = places.environment && environment !== undefined ? ` (environment ${environment})` : '';
  const place = (places.scenario && scenario !== undefined ? ` in the scenario ${scenario}` : '') + inEnvironment;
  const subject = plural(group.length, 'expectation');
  switch (type) {
    case 'error': {
      const errors = group.map(({ code = '', file = '', line = 0 }) => `${code} at ${file}:${line}`);
      const mark = group.every(({ question }) => question !== undefined) ? '?' : '✗';
      return `${mark} ${plural(group.length, 'error')} in the design${inEnvironment}: ${shortList(errors, MOST_NAMES)}`;
    }
    case 'fails':
      return `✗ ${subject} failed${place}`;
    case 'fails-on-guess':
      return `? ${subject} ${group.length === 1 ? 'fails' : 'fail'} on a guess${place}`;
    case 'not-known':
      return `? ${subject} not known${place}`;
    case 'assumed':
      return `? ${subject} cannot pass on assumed values${place}`;
    case 'not-judged':
      return `✗ ${text}${inEnvironment}`;
  }
}
