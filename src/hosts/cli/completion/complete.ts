import path from 'node:path';
import type { Command, Option } from 'commander';
import { readTextFile } from '../../../platform/files/read.js';
import type { Host } from '../host.js';
import type { Candidate } from './candidate.js';

/** Values for the word under the cursor. `before` contains the words from the verb to the cursor. Empty when the shell should complete file names. */
export async function candidates(program: Command, before: readonly string[], word: string, host: Host): Promise<Candidate[]> {
  // bash splits `--format=json` into three words.
  const line = parsed(
    program,
    before.filter((each) => each !== '='),
  );
  const inline = /^(--[\w-]+)=(.*)$/.exec(word);
  const matching = (all: readonly Candidate[], prefix: string): Candidate[] => all.filter(({ value }) => value.startsWith(prefix));
  if (inline) {
    const [, name = '', text = ''] = inline;
    const option = line.command.options.find(({ long }) => long === name);
    const values = option ? await valuesOfOption(option, line.operands, host) : [];
    return matching(values, text).map(({ value, description }) => ({ value: `${name}=${value}`, description }));
  }
  if (line.pending) return matching(await valuesOfOption(line.pending, line.operands, host), word);
  if (word.startsWith('-') && !line.isEnded) return matching(optionsOf(line.command), word);
  return matching(await operandsOf(program, line, host), word);
}

interface Line {
  /** The verb, or the program when there is none yet. */
  readonly command: Command;
  /** Arguments that are not options. */
  readonly operands: readonly string[];
  /** An option that needs a value. */
  readonly pending: Option | null;
  /** True after `--`, which ends the options. */
  readonly isEnded: boolean;
}

function parsed(program: Command, words: readonly string[]): Line {
  let command = program;
  let pending: Option | null = null;
  let isEnded = false;
  const operands: string[] = [];
  for (const word of words) {
    if (pending) pending = null;
    else if (!isEnded && word === '--') isEnded = true;
    else if (!isEnded && word.startsWith('-') && word !== '-') {
      const option = command.options.find(({ long, short }) => word === long || word === short);
      pending = option?.required === true ? option : null;
    } else if (command === program) command = program.commands.find((each) => each.name() === word) ?? program;
    else operands.push(word);
  }
  return { command, operands, pending, isEnded };
}

function optionsOf(command: Command): Candidate[] {
  const all = command.createHelp().visibleOptions(command);
  return all.flatMap(({ long, description }) => (typeof long === 'string' ? [{ value: long, description }] : []));
}

async function valuesOfOption(option: Option, operands: readonly string[], host: Host): Promise<Candidate[]> {
  if (option.argChoices) return option.argChoices.map(plain);
  const name = option.attributeName();
  if (name === 'environment' || name === 'set' || name === 'vary')
    return (await import('./variant-names.js')).variantNames(name, operands, host);
  return name === 'view' || name === 'scenario' || name === 'flow' ? namesIn(operands[0], name, host) : [];
}

/** The views, scenarios or flows that a file declares, without those of its imports. */
async function namesIn(file: string | undefined, statement: 'view' | 'scenario' | 'flow', host: Host): Promise<Candidate[]> {
  if (file === undefined) return [];
  const read = await readTextFile(path.resolve(host.cwd, file));
  if ('error' in read) return [];
  const declarations = read.text.matchAll(new RegExp(`^[ \\t]*${statement}[ \\t]+(\\w+)(?:[ \\t]+"([^"\\n]*)")?`, 'gm'));
  return [...declarations].map(([, value = '', description = '']) => ({ value, description }));
}

async function operandsOf(program: Command, { command, operands }: Line, host: Host): Promise<Candidate[]> {
  if (command === program || command.name() === 'help') {
    const verbs = program.createHelp().visibleCommands(program);
    return verbs.map((verb) => ({ value: verb.name(), description: verb.description() }));
  }
  if (command.name() === 'explain' && operands.length === 1) return namesIn(operands[0], 'flow', host);
  if (operands.length > 0) return [];
  const [argument] = command.registeredArguments;
  if (argument?.argChoices) return argument.argChoices.map(plain);
  switch (command.name()) {
    case 'export': {
      const [{ EXPORT_TARGETS }, { NOTATIONS }] = await Promise.all([
        import('../../../features/export/output/target-names.js'),
        import('../../../features/diagram/index.js'),
      ]);
      return [...EXPORT_TARGETS, ...Object.keys(NOTATIONS)].map(plain);
    }
    case 'kinds': {
      const [{ standardCatalogue }, { LIBRARY }] = await Promise.all([
        import('../../../../language/index.js'),
        import('../../../catalogue/contracts/generated/library.js'),
      ]);
      const { kinds } = await standardCatalogue(LIBRARY);
      return kinds.filter((kind) => !kind.abstract).map(({ name }) => plain(name));
    }
    case 'rules':
      return (await import('../../../features/checks/index.js')).RULES.map(({ code, title }) => ({ value: code, description: title }));
    case 'new':
      return (await import('../templates.js')).TEMPLATES.map(({ name, title }) => ({ value: name, description: title }));
    default:
      return [];
  }
}

function plain(value: string): Candidate {
  return { value, description: '' };
}
