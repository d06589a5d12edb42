import { InvalidArgumentError, type Command } from 'commander';
import type { Variant } from '../../model/index.js';
import { normalSettings, variantOf } from '../../model/variant-text.js';

type Settings = NonNullable<Variant['set']>;

/** The options that choose a variant of a design. Only `diff` and `compare` take several environments. */
export interface VariantOptions {
  readonly environment?: readonly string[];
  readonly set?: Settings;
}

const ENVIRONMENT = 'read the design as this environment changes it';

/** Adds `--environment` and `--set` to a verb. `most` is the number of environments that it takes. */
export function variantOptions(command: Command, description = ENVIRONMENT, most = 1): Command {
  const environment = (name: string, earlier: readonly string[] = []): string[] => {
    if (earlier.length >= most) throw new InvalidArgumentError(`It takes ${most === 1 ? 'one environment' : 'at most two environments'}.`);
    return [...earlier, name];
  };
  return command
    .option('--environment <name>', description, environment)
    .option('--set <name=value>', 'give a constant another value, such as peak=5x; repeatable', setting);
}

function setting(text: string, earlier: Settings = []): Settings {
  const [, name, value] = /^\s*([^=\s]+)\s*=\s*(\S.*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined)
    throw new InvalidArgumentError('It is the name of a constant and a value, such as peak=5x.');
  return [...earlier, { name, text: value }];
}

/** The variant that the options choose. Of two environments, it has the second. */
export function chosenVariant({ environment = [], set = [] }: VariantOptions): Variant {
  const name = environment.at(-1);
  return variantOf({ ...(name !== undefined && { environment: name }), set: normalSettings(set) });
}
