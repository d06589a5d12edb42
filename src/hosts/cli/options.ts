import type { SimulationMode } from '../../analysis/judge/index.js';
import { DEFAULT_SEED, MAX_REPLICATIONS } from '../../api/defaults.js';
import type { DiagramLevel } from '../../features/diagram/graph/levels.js';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { isShrinkFactor, SHRINK_RANGE } from '../../features/export/folder/choices.js';
import type { Heat, Routing } from '../../features/diagram/index.js';
import { parseQuantity } from '../../model/index.js';
import type { FileOptions } from './output/to-file.js';
import type { VariantOptions } from './variant-options.js';

/** Options of every verb. Only some have `--watch`, and only those that read a design choose a variant. */
export interface CommonOptions extends VariantOptions, FileOptions {
  readonly format: string;
  readonly quiet?: boolean;
  readonly color: boolean;
  readonly watch?: boolean;
}

export function common(command: Command, formats: readonly string[] = ['text', 'json']): Command {
  return command
    .addOption(new Option('--format <format>', 'output format').choices(formats).default('text'))
    .option('-q, --quiet', 'print results and errors only')
    .option('--no-color', 'disable colours');
}

/** Exit codes of every verb. `--help` lists them after those of the verb. */
const COMMON_EXITS: Readonly<Record<number, string>> = {
  64: 'wrong usage, a file that cannot be read or written, or a limit that is exceeded',
  70: 'internal error',
  130: 'interrupted by Ctrl-C',
};

/** Adds the exit codes of a verb to its help. */
export function exits(command: Command, own: Readonly<Record<number, string>>): Command {
  const lines = Object.entries({ ...own, ...COMMON_EXITS }).map(([code, meaning]) => `  ${code.padEnd(5)}${meaning}`);
  return command.addHelpText('after', `\nExit codes:\n${lines.join('\n')}`);
}

/** Parses a whole number from `least` to `most`. Commander adds the option and the text to the message. */
export function integer(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = /^\d+$/.test(text) ? Number(text) : NaN;
    if (!(value >= least && value <= most)) throw new InvalidArgumentError(`It is a whole number from ${least} to ${most}.`);
    return value;
  };
}

/** Parses a duration in Arch notation. Returns seconds. */
function duration(text: string): number {
  const quantity = parseQuantity(text);
  if ('error' in quantity || quantity.dimension !== 'duration' || !(quantity.value > 0)) {
    throw new InvalidArgumentError('It is a duration such as 30s or 10m.');
  }
  return quantity.value;
}

/** Parses the warm-up: a duration in seconds, or `auto` for the choice of the simulator. */
function warmup(text: string): number | 'auto' {
  if (text === 'auto') return 'auto';
  return /^0[a-z]*$/.test(text) ? 0 : duration(text);
}

/** The option that `toFile` reads. */
export function outputOption(description = 'file to write instead of standard output'): Option {
  return new Option('-o, --output <file>', description);
}

export function watchOption(): Option {
  return new Option('-w, --watch', 'run again when a file that was read changes');
}

export function durationOption(description = 'simulated time of a replication, for example 10m'): Option {
  return new Option('--duration <time>', description).argParser(duration);
}

export function warmupOption(): Option {
  return new Option('--warmup <time>', 'simulated time to discard at the start, or auto').default('auto').argParser(warmup);
}

export function replicationsOption(description: string): Option {
  return new Option('--replications <number>', description).argParser(integer(1, MAX_REPLICATIONS));
}

/** Parses an option that can be repeated. */
export function collect(text: string, before: readonly string[] = []): string[] {
  return [...before, text];
}

export function noFailOption(): Option {
  return new Option('--no-fail', 'exit with 0 whatever the verdicts and the findings are; errors in the text still count');
}

/** The exit codes of the commands that judge a design. */
export const JUDGING_EXITS: Readonly<Record<number, string>> = {
  0: 'the design has no error, and every expectation that was asked about holds',
  1: 'errors in the text or in the design, as for `check`, and no expectation fails',
  2: 'an expectation fails or is not known, or a run was refused or aborted',
};

/** A shard has no verdicts, so `merge` takes the option for it. */
export function strictOption(description = 'changes no exit code; solve and simulate also warn of demands above their limits'): Option {
  return new Option('--strict', description).conflicts(['fail', 'shard']);
}

export function seedOption(description = 'random seed; the same seed gives the same results'): Option {
  return new Option('--seed <number>', description).argParser(integer(0, Number.MAX_SAFE_INTEGER)).default(DEFAULT_SEED);
}

export function themeOption(): Option {
  return new Option('--theme <theme>', 'colours of the picture').choices(['light', 'dark']).default('light');
}

/** The expectations that `--no-simulate` and `--confirm` send to the simulator. */
export function simulationMode({ simulate, confirm }: { readonly simulate?: boolean; readonly confirm?: boolean }): SimulationMode {
  if (simulate === false) return 'never';
  return confirm === true ? 'all' : 'undecided';
}

export interface SolveOptions {
  readonly format: string;
  readonly details?: boolean;
  /** False with `--no-fail`. */
  readonly fail: boolean;
  /** False with `--no-simulate`. */
  readonly simulate: boolean;
  /** False with `--no-scenarios`. */
  readonly scenarios: boolean;
  readonly confirm?: boolean;
  readonly strict?: boolean;
  readonly scenario?: string;
  readonly all?: boolean;
  readonly seed: number;
}

export interface SimulateOptions {
  readonly quiet?: boolean;
  readonly format: string;
  readonly details?: boolean;
  readonly fail: boolean;
  readonly strict?: boolean;
  readonly scenario?: string;
  readonly all?: boolean;
  readonly duration?: number;
  readonly warmup: number | 'auto';
  readonly seed: number;
  readonly replications: number;
  /** The file for OTLP traces. */
  readonly traces?: string;
}

export interface ExplainOptions {
  readonly format: string;
  readonly edits: boolean;
  readonly warmup: number | 'auto';
  readonly details?: boolean;
  readonly scenario?: string;
  readonly duration?: number;
  readonly seed: number;
  readonly replications?: number;
  readonly picture?: string | undefined;
  readonly theme: 'light' | 'dark';
}

export interface ReportOptions {
  /** The numbers of rows, from 1. */
  readonly replay?: number;
  readonly fix?: number;
  readonly fixes: boolean;
  /** Millions of events. */
  readonly budget?: number;
  readonly search: boolean;
  readonly details?: boolean;
  readonly strict?: boolean;
  readonly format: string;
  readonly fail: boolean;
  readonly seed: number;
}

export interface DiagramOptions {
  readonly format: string;
  readonly view?: string;
  readonly allViews?: boolean;
  readonly level?: DiagramLevel;
  readonly system?: string;
  readonly metrics: boolean;
  readonly findings: boolean;
  readonly heat?: Heat;
  readonly edges: Routing;
  readonly theme: 'light' | 'dark' | 'auto';
  readonly supporting?: boolean;
  readonly flow?: string;
  readonly sequence?: boolean;
  readonly interactive?: boolean;
  readonly run?: readonly string[];
  readonly seed: number;
  readonly output: string;
  /** Undefined without `--source` and `--no-source`. */
  readonly source?: boolean;
}

export interface ExportOptions {
  readonly format: string;
  readonly output: string;
  readonly force?: boolean;
  readonly conflictMarkers?: boolean;
  readonly adopt?: boolean;
  readonly strict?: boolean;
  readonly system?: string;
  /** False with `--no-simulate`. */
  readonly simulate?: boolean;
  readonly standIns?: boolean;
  readonly shrink?: number;
  /** False with `--no-keep-data`. */
  readonly keepData?: boolean;
  readonly fix?: boolean;
  readonly fixAll?: boolean;
  readonly suggest?: boolean;
  readonly acceptLoss?: readonly string[];
  readonly acceptMissing?: readonly string[];
  readonly acceptChange?: readonly string[];
  readonly notDeployed?: readonly string[];
}

/** An option of `export` that tests edits. */
export function editOption(flags: string, description: string): Option {
  return new Option(flags, description).conflicts(['simulate', 'watch']);
}

export function shrinkOption(description: string): Option {
  return new Option('--shrink <factor>', description).argParser((text) => {
    const factor = /^\d+(?:\.\d+)?x?$/.test(text) ? Number.parseFloat(text) : NaN;
    if (!isShrinkFactor(factor)) throw new InvalidArgumentError(`It is ${SHRINK_RANGE}.`);
    return factor;
  });
}

/** `usual` describes the default. */
export function budgetOption(usual: string): Option {
  return new Option('--budget <millions>', `simulate about this many million events (default: ${usual})`).argParser(integer(1, 1_000_000));
}
