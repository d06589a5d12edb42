import { solve } from '../../../api/solve.js';
import type { Architecture } from '../../../model/index.js';
import { answerText } from '../../../features/optimize/answer-text.js';
import { optimize } from '../../../features/optimize/optimize.js';
import { isNamedBy, variablesOf } from '../../../features/edits/variables.js';
import { checkBeside, checkDesignOutput, writeDesign } from '../design-output.js';
import { withEditable } from '../design-text.js';
import { didYouMean } from '../../../api/did-you-mean.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { configurationFor, loadDesign } from '../load.js';
import { interruptible } from '../long-run.js';
import { jsonText } from '../output/json.js';
import type { Terminal } from '../output/terminal.js';
import { simulated, simulationPool } from '../simulation-pool.js';

export interface OptimizeOptions {
  readonly format: string;
  readonly output?: string;
  readonly headroom: number;
  readonly keep?: readonly string[];
  readonly seed: number;
  readonly details?: boolean;
}

/** Version of the JSON output. */
const ANSWER_VERSION = 1;

/** `spandrel optimize FILE`: finds the cheapest design that passes the solver, the checks and all scenarios. */
export async function optimizeDesign(file: string, options: OptimizeOptions, host: Host, terminal: Terminal): Promise<number> {
  const { output, headroom, keep = [], seed } = options;
  const { architecture, input } = await loadDesign(file, host, terminal);
  if (output === '-') throw new CommandError('-o needs a file, because the edits go to standard output');
  if (output !== undefined && architecture.set)
    throw new CommandError('-o cannot be used with --set, because the sizes would be for values that the file does not have');
  if (output !== undefined) {
    await checkDesignOutput(output, input, host);
    checkBeside(output, input, host);
  }
  checkKept(keep, architecture);
  const { severities } = await configurationFor(input, host);
  const pool = simulationPool();
  const { answer, text } = await interruptible(host, terminal, ({ signal, pause }) =>
    withEditable(input, host, async (design) => {
      let runs = 0;
      const optimized = await optimize(
        design,
        { headroom, keep, seed, severities },
        {
          onSearch: (ratio) => {
            terminal.progress('searching', ratio);
            return pause();
          },
          simulate: async (tried, scenario) => {
            const name = scenario ?? architecture.name;
            const label = `simulation ${++runs}, ${name}`;
            const onProgress = ({ ratio }: { readonly ratio: number }): void => {
              terminal.progress(label, ratio);
            };
            return simulated(
              await pool.run({ architecture: tried, settings: { scenario, seed }, untilCertain: true }, onProgress, signal),
              name,
            );
          },
        },
      );
      return { answer: optimized.answer, text: design.edited(optimized.changes) };
    }),
  ).finally(() => {
    pool.dispose();
  });
  if (options.format === 'json') terminal.raw(jsonText({ version: ANSWER_VERSION, ...answer }));
  else terminal.lines(answerText(answer, options.details === true, terminal));
  if (answer.verdict === 'unknown') return answer.gaps.some(({ cause }) => cause === 'unsolved') ? EXIT.usage : EXIT.errors;
  if (answer.verdict === 'impossible') return EXIT.expectation;
  if (output !== undefined) await writeDesign(output, text, input, host, terminal);
  else if (answer.edits.length > 0)
    terminal.note(
      `Nothing was written. ${architecture.set ? 'The edits are for the values of --set.' : 'Add -o FILE to write the design with these edits.'}`,
    );
  return EXIT.fine;
}

function checkKept(patterns: readonly string[], architecture: Architecture): void {
  const variables = patterns.length === 0 ? [] : variablesOf(architecture, solve(architecture).results);
  const ids = [...architecture.components, ...(architecture.systems ?? [])].map(({ id }) => id);
  // A property that the search leaves alone in any case may be named, so that a script does not depend on the values in the design.
  const properties = architecture.components.flatMap(({ id, properties: own }) =>
    Object.keys(own).flatMap((name) => [`${id}.${name}`, `*.${name}`]),
  );
  const unknown = patterns.find(
    (each) => !ids.includes(each) && !properties.includes(each) && !variables.some((variable) => isNamedBy(variable, each)),
  );
  if (unknown !== undefined)
    throw new CommandError(
      `--keep ${unknown} names no component and no size${didYouMean(unknown, [...variables.map(({ id }) => id), ...ids])}`,
    );
}
