// HashiCorp's parser is available only as 1.9 MB of WebAssembly, which exceeds the size limits of both packages.
import { entries, fromJson, isFields, list, text } from '../data.js';
import { lineAt } from '../input/disk.js';
import { ImportError } from '../system.js';
import { call, literal, type Body, type Expression, type HclBlock, type Loop } from './hcl-syntax.js';

const NAME = /[\p{ID_Start}_][\p{ID_Continue}-]*(?:::[\w-]+)*/uy;
const SPACE = /(?:\s|#[^\n]*|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y;
/** Binary operators, from the lowest precedence. */
const OPERATORS = [/\|\|/y, /&&/y, /[=!]=/y, /[<>]=?/y, /[+-]/y, /[*/%]/y];
const MAX_DEPTH = 100;

export function parseHcl(content: string, path: string): readonly HclBlock[] {
  return parseHclBody(content, path).blocks;
}

export function parseHclBody(content: string, path: string): Body {
  return new Parser(content, path).body(/$/y);
}

export function parseTemplate(content: string, path: string): Expression {
  return new Parser(content, path).template(/$/y, 'plain');
}

/** The blocks of a `.tf.json` file. */
export function jsonBlocks(document: unknown, path: string): HclBlock[] {
  const expressionOf = (value: unknown): Expression => {
    if (typeof value === 'string') return parseTemplate(value, path);
    if (Array.isArray(value)) return { is: 'call', name: '[]', args: value.map(expressionOf) };
    return isFields(value) ? { is: 'call', name: '{}', args: entries(value).flat().map(expressionOf) } : literal(value);
  };
  const attributeOf = (type: string, key: string, value: unknown): Expression => {
    if (type !== 'variable') return expressionOf(value);
    return key === 'type' ? parseTemplate(`\${${text(value)}}`, path) : literal(value);
  };
  const blocksOf = (type: string, value: unknown, labels: readonly string[]): HclBlock[] =>
    list(value).flatMap((each) => {
      const needed = type === 'resource' || type === 'data' ? 2 : Number(type !== 'locals' && type !== 'content');
      const own = entries(each).filter(([key]) => key !== '//');
      if (labels.length < needed) return own.flatMap(([label, inner]) => blocksOf(type, inner, [...labels, label]));
      const isBlock = (key: string): boolean => (type === 'dynamic' ? key === 'content' : key === 'dynamic' && type !== 'locals');
      return [
        {
          type,
          labels,
          blocks: own.flatMap(([key, inner]) => (isBlock(key) ? blocksOf(key, inner, []) : [])),
          place: () => path,
          attributes: new Map(own.filter(([key]) => !isBlock(key)).map(([key, inner]) => [key, attributeOf(type, key, inner)])),
        },
      ];
    });
  return entries(document).flatMap(([type, value]) => blocksOf(type, value, []));
}

/** The state of a template while it is parsed. */
interface Template {
  readonly style: 'quoted' | 'plain' | 'indented';
  /** Its pieces of text, each within one line. Null stands for an interpolation or a directive. */
  readonly tokens: ({ value: string } | null)[];
  /** True after `~}`, which removes the spaces at the start of the next piece. */
  trims: boolean;
}

function unindent(tokens: Template['tokens']): void {
  const starts = tokens.filter(
    (token, index) => (index === 0 || tokens[index - 1]?.value.endsWith('\n')) && !/^\s*\n$/.test(token?.value ?? ''),
  );
  const width = starts.reduce((least, token) => Math.min(least, token ? token.value.length - token.value.trimStart().length : 0), Infinity);
  for (const token of starts) if (token) token.value = token.value.slice(width);
}

class Parser {
  private offset = 0;
  private depth = 0;

  constructor(
    private readonly content: string,
    private readonly path: string,
  ) {}

  body(end: RegExp): Body {
    const attributes = new Map<string, Expression>();
    const blocks: HclBlock[] = [];
    while (!this.accept(end)) {
      const type = this.expect(NAME, 'a name');
      const { offset } = this;
      if (this.accept(/=/y)) {
        attributes.set(type, this.expression());
        continue;
      }
      const labels: string[] = [];
      while (!this.accept(/\{/y)) labels.push(this.expect(/"(?:\\.|[^"\\\n])*"|[\p{ID_Continue}-]+/uy, '`=` or `{`').replace(/^"|"$/g, ''));
      let place: string | undefined;
      blocks.push({ type, labels, place: () => (place ??= this.place(offset)), ...this.nested(() => this.body(/\}/y)) });
    }
    return { attributes, blocks };
  }

  /** Text with interpolations and directives, up to `end`. An `indented` heredoc loses the indentation that all of its lines have. */
  template(end: RegExp, style: Template['style']): Expression {
    const template: Template = { style, tokens: [], trims: false };
    const parts = this.parts(end, template);
    if (style === 'indented') unindent(template.tokens);
    // A single interpolation keeps the type of its value.
    return template.tokens.length === 1 && parts[0] ? parts[0] : { is: 'call', name: '""', args: parts };
  }

  private parts(end: RegExp, template: Template): Expression[] {
    const { tokens, style } = template;
    const parts: Expression[] = [];
    for (;;) {
      const ending = this.match(end);
      const opening = ending ?? this.match(/[$%]\{~?/y);
      const last = tokens.at(-1);
      if (opening === undefined) {
        const line = this.line(style === 'quoted');
        const token = { is: 'literal' as const, value: template.trims ? line.trimStart() : line };
        template.trims = false;
        tokens.push(token);
        parts.push(token);
        continue;
      }
      if (last && opening.startsWith('{~', 1)) last.value = last.value.trimEnd();
      if (opening.startsWith('{', 1)) tokens.push(null);
      if (opening !== '') template.trims = opening.endsWith('~}');
      if (ending !== undefined) return parts;
      if (opening.startsWith('%')) parts.push(this.nested(() => this.directive(template)));
      else {
        parts.push(this.expression());
        this.close(template);
      }
    }
  }

  /** Plain text up to an interpolation, a directive, or the end of its line. */
  private line(quoted: boolean): string {
    const start = this.offset;
    let line = '';
    for (;;) {
      const escape = quoted ? this.match(/\\(?:u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|[nrt"\\])/y) : undefined;
      const plain = escape ?? this.match(quoted ? /\$\$\{|%%\{|[^"\\$%\n]+|[$%](?!\{)/y : /\$\$\{|%%\{|[^$%\n]+|[$%](?!\{)|\n/y);
      if (plain === undefined) break;
      if (escape === undefined) line += /^[$%]{2}\{/.test(plain) ? plain.slice(1) : plain;
      else line += escape.length > 2 ? String.fromCodePoint(parseInt(escape.slice(2), 16)) : text(fromJson(`"${escape}"`));
      if (plain === '\n') break;
    }
    if (this.offset === start) this.fail(this.content[start] === '\\' ? 'an unknown escape sequence' : 'the end of the text is missing');
    return line.normalize();
  }

  private close(template: Template): void {
    template.trims = this.expect(/~?\}/y, '`}`') === '~}';
  }

  private directive(template: Template): Expression {
    const upTo = (end: RegExp): Expression => ({ is: 'call', name: '""', args: this.parts(end, template) });
    if (this.expect(/(?:if|for)\b/y, '`if` or `for`') === 'for') {
      const head = this.loopHead();
      this.close(template);
      return call('join', literal(''), { ...head, value: upTo(/%\{~?\s*endfor\s*~?\}/y) });
    }
    const condition = this.expression();
    this.close(template);
    const then = upTo(/%\{~?\s*else\s*~?\}|(?=%\{~?\s*endif)/y);
    return call('?', condition, then, upTo(/%\{~?\s*endif\s*~?\}/y));
  }

  private expression(): Expression {
    return this.nested(() => {
      const condition = this.binary(0);
      if (!this.accept(/\?/y)) return condition;
      const then = this.expression();
      this.expect(/:/y, '`:`');
      return call('?', condition, then, this.expression());
    });
  }

  private binary(level: number): Expression {
    const operators = OPERATORS[level];
    if (!operators) {
      const sign = this.take(/[!-]/y);
      if (sign === undefined) return this.postfix(this.primary());
      const operand = this.nested(() => this.binary(level));
      return sign === '!' ? call('!', operand) : call('-', literal(0), operand);
    }
    let left = this.binary(level + 1);
    for (let sign = this.take(operators); sign !== undefined; sign = this.take(operators)) left = call(sign, left, this.binary(level + 1));
    return left;
  }

  /** `attributesOnly` is for the old splat `.*`, after which an index applies to the whole list. */
  private postfix(start: Expression, attributesOnly = false): Expression {
    let value = start;
    for (;;) {
      const splat = attributesOnly ? undefined : this.take(/\[\s*\*\s*\]|\.\*/y);
      if (splat !== undefined) {
        value = {
          is: 'for',
          names: ['*'],
          collection: call('[*]', value),
          value: this.nested(() => this.postfix({ is: 'name', name: '*' }, splat === '.*')),
        };
      } else if (this.accept(attributesOnly ? /\.(?![.*])/y : /\.(?!\.)/y))
        value = call('.', value, literal(this.take(/\d+/y) ?? this.expect(NAME, 'a name')));
      else if (!attributesOnly && this.accept(/\[/y)) {
        value = call('.', value, this.expression());
        this.expect(/\]/y, '`]`');
      } else return value;
    }
  }

  private primary(): Expression {
    const digits = this.take(/\d+(?:\.\d+)?(?:e[+-]?\d+)?/iy);
    if (digits !== undefined) return literal(Number(digits));
    if (this.accept(/"/y)) return this.template(/"/y, 'quoted');
    const heredoc = this.take(/<<-?[\p{ID_Start}_][\p{ID_Continue}-]* *\n/uy);
    if (heredoc !== undefined) {
      const end = new RegExp(`(?<=\\n)[ \\t]*${heredoc.replace(/^<<-?/, '').trim()}[ \\t]*(?=\\n|$)`, 'y');
      return this.template(end, heredoc.startsWith('<<-') ? 'indented' : 'plain');
    }
    if (this.accept(/\(/y)) {
      const inner = this.expression();
      this.expect(/\)/y, '`)`');
      return inner;
    }
    if (this.accept(/\[/y)) return this.loop(/\]/y) ?? this.items('[]', /\]/y);
    if (this.accept(/\{/y)) return this.loop(/\}/y) ?? this.object();
    const name = this.expect(NAME, 'a value');
    if (/^(?:true|false|null)$/.test(name)) return literal(fromJson(name));
    return this.match(/ *\(/y) ? this.items(name, /\)/y) : { is: 'name', name };
  }

  private items(name: string, end: RegExp): Expression {
    const args: Expression[] = [];
    let spread = false;
    while (!this.accept(end)) {
      args.push(this.expression());
      spread = this.accept(/\.{3}/y);
      this.accept(/,/y);
    }
    return { is: 'call', name, args, spread };
  }

  private object(): Expression {
    const args: Expression[] = [];
    while (!this.accept(/\}/y)) {
      const key = this.take(/[\p{ID_Start}_][\p{ID_Continue}-]*(?=\s*(?:=(?!=)|:(?!:)))/uy);
      args.push(key === undefined ? this.expression() : literal(key));
      this.expect(/[=:]/y, '`=`');
      args.push(this.expression());
      this.accept(/,/y);
    }
    return { is: 'call', name: '{}', args };
  }

  private loop(end: RegExp): Loop | undefined {
    if (!this.accept(/for(?=\s+[\p{ID_Start}_])/uy)) return undefined;
    const head = this.loopHead();
    this.expect(/:/y, '`:`');
    const first = this.expression();
    const second = this.accept(/=>/y) ? this.expression() : undefined;
    const grouped = this.accept(/\.{3}/y);
    const condition = this.accept(/if\b/y) ? this.expression() : undefined;
    this.expect(end, 'a closing bracket');
    return { ...head, key: second && first, value: second ?? first, grouped, condition };
  }

  private loopHead(): Pick<Loop, 'is' | 'names' | 'collection'> {
    const names = [this.expect(NAME, 'a name')];
    if (this.accept(/,/y)) names.push(this.expect(NAME, 'a name'));
    this.expect(/in\b/y, '`in`');
    return { is: 'for', names, collection: this.expression() };
  }

  private nested<T>(parse: () => T): T {
    if (++this.depth > MAX_DEPTH) this.fail(`more than ${MAX_DEPTH} levels of nesting`);
    const parsed = parse();
    this.depth--;
    return parsed;
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.offset;
    const found = pattern.exec(this.content)?.[0];
    this.offset += found?.length ?? 0;
    return found;
  }

  /** Like `match`, after spaces and comments. */
  private take(pattern: RegExp): string | undefined {
    this.match(SPACE);
    return this.match(pattern);
  }

  private accept(pattern: RegExp): boolean {
    return this.take(pattern) !== undefined;
  }

  private expect(pattern: RegExp, what: string): string {
    return this.take(pattern) ?? this.fail(`expected ${what}`);
  }

  private place(offset: number): string {
    return `${this.path}:${lineAt(this.content, offset)}`;
  }

  private fail(problem: string): never {
    throw new ImportError(`${this.place(this.offset)}: invalid HCL (${problem}); run \`terraform validate\``);
  }
}
