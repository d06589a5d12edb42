// Keys and values in any syntax. Indentation and section headers give the nesting, and nothing is executed.
import type { Setting } from '../addresses.js';
import { isUnknown } from '../aws/references.js';
import { snakeCase } from '../words.js';

export interface Line {
  /** The keys around it and its own, in snake case. */
  readonly key: string;
  readonly value: string;
  readonly text: string;
  readonly path: string;
  readonly number: number;
  /** The environment or the profile of its section. */
  readonly profile?: string | undefined;
}

interface Value {
  readonly value: string;
  /** The variables that it reads and the deployment does not set. */
  readonly unset: readonly string[];
  /** The variable of the deployment that it takes. */
  readonly variable: string | undefined;
}

export type Variables = ReadonlyMap<string, Setting>;

export const DEVELOPMENT = /(?:^|_)(?:dev|devel|development|local|tests?|testing|spec|debug|ci|e2e|mocks?|examples?|sample)(?:_|$)/;
const STAGE = /(?:^|_)((?:pre)?prod(?:uction)?|staging|uat|qa|sandbox)(?:_|$)/;
/** Stands for a value that the files do not show. */
const UNKNOWN = '⟦⟧';
const MAX_LINE = 500;
const BLOCK_COMMENT = /(?<![^\s(])\/\*(?=[\s*a-z]).*?(?:\*\/|$)|<!--.*?(?:-->|$)|("""|''').*?(?:\1|$)|\n=begin.*?(?:\n=end|$)/gis;
const ENTRY = /^(?:- |(?:export|const|let|var|ENV) )?["':%]?([a-z_][\w.-]*)(?:\[\d+\])?["']?(?: *(?:=>|:?=)|:(?![/\d])| |$) *(.*)/i;
const READ = /env\w{0,20}(?:\.\w+|::var)?[([.] ?["']?([a-z]\w+)\b(?!\()["']?/gi;

/** The lines of a file without comments, and without the sections and branches for development and tests. */
export function linesOf(content: string, path: string): Line[] {
  const hasBlocks = !/\.(?:ya?ml|properties|conf|ini|sh)$|Caddyfile/.test(path);
  const plain = hasBlocks ? content.replace(BLOCK_COMMENT, (comment) => comment.replace(/[^\n]+/g, '')) : content;
  let number = 0;
  return plain.split(/\n(?=#?---)/).flatMap((document) => {
    const around: { indent: number; key: string; profile: string | undefined }[] = [];
    const lines = document.split('\n').flatMap((written): Line[] => {
      number++;
      const text =
        written.length > MAX_LINE
          ? ''
          : written
              .trim()
              .replace(/(?:^|\s)(?:#(?!\{)|\/\/).*|^[;!].*/, '')
              .trim();
      if (!/\w/.test(text)) return [];
      const section = /^\[+([\w.: -]+)\]+$/.exec(written)?.[1];
      const indent = section === undefined ? written.search(/[^\s-]/) : -1;
      let before: string | undefined;
      while ((around.at(-1)?.indent ?? -2) >= indent) before = around.pop()?.profile;
      const [, name = section ?? '', value = text] = ENTRY.exec(text) ?? [];
      const outer = around.at(-1);
      const isSection = section !== undefined || /^(?:&\S+|\{)?$/.test(value) || text.startsWith('%');
      const own = branchOf(text, before) ?? (isSection ? profileIn(snakeCase(name).replace(/_.*/, '')) : undefined);
      const profile = outer?.profile === 'dev' ? 'dev' : (own ?? outer?.profile);
      const words = /^(?:if|else|elif|unless|class|default)$/.test(name) ? '' : snakeCase(name);
      // The name of an environment is no part of a key, so that its values replace those of the base.
      const key = [outer?.key.slice(-100), isSection && own ? words.replace(/^[^_]*_?/, '') : words].filter(Boolean).join('_');
      around.push({ indent, key, profile });
      return profile === 'dev' ? [] : [{ key, value, text, path, number, profile }];
    });
    const named = lines.find(({ key, value }) => /^spring_profiles$|_on_profile$/.test(key) && value !== '');
    if (!named) return lines;
    const profile = profileIn(snakeCase(named.value)) ?? snakeCase(named.value);
    if (named.value.includes('!')) return profile === 'dev' ? lines : [];
    return profile === 'dev' ? [] : lines.map((line) => ({ ...line, profile }));
  });
}

/** The environment that some words name. `dev` stands for development and tests. */
export function profileIn(words: string): string | undefined {
  return STAGE.exec(words)?.[1]?.replace(/prod$/, 'production') ?? (DEVELOPMENT.test(words) ? 'dev' : undefined);
}

/** The environment of a condition or a class. `before` is that of the previous branch. */
function branchOf(text: string, before: string | undefined): string | undefined {
  if (/^\W*else\W*$/.test(text)) return before === 'production' ? 'dev' : undefined;
  const condition = /(?:^|\s)(?:if|els?if|unless|when|class|mod)\b.*/.exec(text)?.[0];
  const profile = condition === undefined ? undefined : profileIn(snakeCase(condition));
  if (!/!|\b(?:unless|not)\b/.test(condition ?? '')) return profile;
  return profile === 'production' ? 'dev' : undefined;
}

/** A value with the variables of the deployment, or else with the defaults beside their names. */
export function valueOf(written: string, variables: Variables): Value {
  const unset: string[] = [];
  let variable: string | undefined;
  const lookUp = (name: string): string | undefined => {
    const found = variables.get(name) ?? variables.get(snakeCase(name).toUpperCase());
    if (found) variable = name;
    else unset.push(name);
    return found && (found.isHidden === true || isUnknown(found.value) ? UNKNOWN : found.value.slice(0, MAX_LINE));
  };
  const reads = [...written.matchAll(READ)].filter(([, name = '']) => name === name.toUpperCase());
  const last = reads.at(-1);
  if (last) {
    const rest = written.slice(last.index + last[0].length);
    const [, quoted, digits] =
      /^[\])\s]*(?:, 10\) )?(?:,|\{|\|\||\?[?:]|or) *(?:default ?[=:] ?)?(?:["'`]([^"'`]*)|(\d+))/.exec(rest) ?? [];
    const value = reads.reduce<string | undefined>((found, [, name = '']) => found ?? lookUp(name), undefined) ?? quoted ?? digits;
    const isComputed = / [-+*/?] |[\d)][+*]|\b(?:min|max)\b/.test(written);
    return { value: isComputed ? UNKNOWN : (value ?? UNKNOWN), unset, variable };
  }
  let value = written;
  // A default can be another variable.
  for (let depth = 0; depth < 3 && value.includes('$'); depth++)
    value = value
      .replace(
        /\$\{\??([\w.]+)(?:(?::[-=]?|-)([^${}]*))?\}|\$([A-Z][A-Z\d_]*)/g,
        (_, braced?: string, fallback?: string, plain?: string) => lookUp(braced ?? plain ?? '') ?? fallback ?? UNKNOWN,
      )
      .slice(0, 2 * MAX_LINE);
  return { value: value.replace(/["'`]|[,;]$/g, '').trim(), unset, variable };
}

/** The lines of a deployment file, in which a name such as `local` is no environment. */
export function plainLines(content: string, path: string): Line[] {
  return content
    .split('\n')
    .map((line, index) => ({ key: '', value: '', text: line.replace(/(?:^|\s)#.*/, '').trim(), path, number: index + 1 }));
}
