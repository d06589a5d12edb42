import { Option, type Command } from 'commander';
import { budgetOption, common, exits, outputOption, seedOption, type CommonOptions } from './options.js';
import type { Work } from './output/terminal.js';
import { toFile } from './output/to-file.js';
import { variantOptions } from './variant-options.js';
import type { CompareOptions } from './verbs/compare.js';

export function addCompare(program: Command, runVerb: (options: CommonOptions, work: Work) => Promise<void>): void {
  const compare = common(program.command('compare'), ['text', 'json', 'markdown', 'html'])
    .description('compare the options of a design in one table, for a design document')
    .argument('<file...>', 'one file for each option, or one file whose environments are the options')
    .option('--size', 'size each option for the load first, and add the cost over load')
    .addOption(budgetOption('that of report; each option has its own'))
    .addOption(seedOption())
    .addOption(
      new Option('--theme <theme>', 'colours of the pictures; auto follows the reader').choices(['auto', 'light', 'dark']).default('auto'),
    )
    .addOption(outputOption('file to write instead of standard output; Markdown gets its pictures beside it'))
    .action((files: string[], options: CommonOptions & CompareOptions) =>
      runVerb(
        options,
        toFile(options, async (terminal, host) => (await import('./verbs/compare.js')).compare(files, options, host, terminal)),
      ),
    );
  exits(variantOptions(compare, 'compare this environment; repeatable (default for one file: all of its environments)', Infinity), {
    0: 'the options are compared, also when their expectations fail',
    1: 'errors in a file; the others are still compared',
  });
}
