import { nearest } from '../../base/nearest.js';

const VALUES = ['file', 'view', 'flow', 'level', 'system', 'environment', 'heat', 'alt'] as const;
const FLAGS = ['sequence', 'supporting', 'no-metrics', 'no-findings', 'draw', 'code'] as const;
const NAMES: readonly string[] = [...VALUES, ...FLAGS];

/** The options of a block. Those that choose the picture have the names of `spandrel diagram`. */
export type BlockOptions = Partial<Record<(typeof VALUES)[number], string> & Record<(typeof FLAGS)[number], true>>;

/** The blocks to draw: all without `code`, or only those with an option. */
export type DrawnBlocks = 'all' | 'marked';

/** A word with an optional value, or the brackets in which other plugins have their options. */
const WORD = /\[[^[\]]*\]|\{[^{}]*\}|([^\s=]+)(?:=(?:"([^"]*)"|'([^']*)'|(\S*)))?/g;

/** The options in the info string of a fence. Null for another language. */
export function optionsText(info: string): string | null {
  return /^\s*arch(?![^\s:,{[])/i.test(info) ? info.trim().slice('arch'.length).trim() : null;
}

/** Reads the options. Other words belong to other plugins, unless they resemble an option. */
export function readOptions(text: string): { readonly options: BlockOptions; readonly errors: readonly string[] } {
  const options: BlockOptions = {};
  const errors: string[] = [];
  for (const [, word, double, single, bare] of text.matchAll(WORD)) {
    if (word === undefined) continue;
    const name = word.replace(/^--/, '');
    const value = double ?? single ?? bare;
    const [valued, flag] = [VALUES.find((each) => each === name), FLAGS.find((each) => each === name)];
    if (Object.hasOwn(options, name)) errors.push(`The option \`${name}\` is given twice`);
    else if (valued && /^["']/.test(bare ?? '')) errors.push(`The value of \`${name}\` has no closing quote`);
    else if (valued && !value) errors.push(`The option \`${name}\` needs a value: \`${name}=…\``);
    else if (valued && value) options[valued] = value;
    else if (flag && value !== undefined) errors.push(`The option \`${name}\` takes no value`);
    else if (flag) options[flag] = true;
    else {
      const meant = nearest(name, NAMES) ?? (name === 'env' ? 'environment' : undefined);
      if (meant !== undefined) errors.push(`A block has no option \`${name}\`; did you mean \`${meant}\`?`);
      else if (value === undefined && /\.arch$/i.test(name)) errors.push(`A block names its file as \`file=${name}\``);
    }
  }
  return { options, errors };
}

export function isDrawn(text: string, blocks: DrawnBlocks): boolean {
  const { options, errors } = readOptions(text);
  return !options.code && (blocks === 'all' || errors.length + Object.keys(options).length > 0);
}
