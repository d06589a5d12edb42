// HashiCorp's parser is available only as 1.9 MB of WebAssembly, which exceeds the size limits of both packages.
import { entries, fromJson, isFields, list, text } from '../data.js';
import { lineAt } from '../input/disk.js';
import { ImportError } from '../system.js';
import { call, literal, type Body, type Expression, type HclBlock, type Loop } from './hcl-syntax.js';

const NAME = /[\p{L}_][\p{L}\d_-]*(?:::\w+)*/uy;
const SPACE = /(?:\s|#.*|\/\/.*|\/\*[\s\S]*?\*\/)*/y;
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
  return new Parser(content, path).template(/$/y, false);
}

/** The blocks of a `.tf.json` file. */
export function jsonBlocks(document: unknown, path: string): HclBlock[] {
  const expressionOf = (value: unknown): Expression => {
    if (typeof value === 'string') return parseTemplate(value, path);
    if (Array.isArray(value)) return { is: 'call', name: '[]', args: value.map(expressionOf) };
    return isFields(value) ? { is: 'call', name: '{}', args: entries(value).flat().map(expressionOf) } : literal(value);
  };
  const blocksOf = (type: string, value: unknown, labels: readonly string[]): HclBlock[] =>
    list(value).flatMap((each) => {
      const needed = type === 'resource' || type === 'data' ? 2 : Number(type !== 'locals');
      if (labels.length < needed) return entries(each).flatMap(([label, inner]) => blocksOf(type, inner, [...labels, label]));
      return [
        {
          type,
          labels,
          blocks: [],
          place: () => path,
          attributes: new Map(entries(each).map(([key, inner]) => [key, expressionOf(inner)])),
        },
      ];
    });
  return entries(document).flatMap(([type, value]) => blocksOf(type, value, []));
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
      while (!this.accept(/\{/y)) labels.push(this.expect(/"[^"\n]*"|[\w-]+/y, '`=` or `{`').replaceAll('"', ''));
      let place: string | undefined;
      blocks.push({ type, labels, place: () => (place ??= this.place(offset)), ...this.nested(() => this.body(/\}/y)) });
    }
    return { attributes, blocks };
  }

  /** Text with interpolations and directives, up to `end`. */
  template(end: RegExp, quoted: boolean): Expression {
    const parts: Expression[] = [];
    while (this.match(end) === undefined) {
      if (this.match(/\$\{~?/y)) {
        parts.push(this.expression());
        this.expect(/~?\}/y, '`}`');
      } else if (this.match(/%\{~?/y)) parts.push(this.nested(() => this.directive(quoted)));
      else {
        const escape = quoted ? this.match(/\\(?:u\w{4}|.)/y) : undefined;
        const plain =
          escape ??
          this.match(quoted ? /\$\$\{|%%\{|[^"\\$%\n]+|[$%]/y : /\$\$\{|%%\{|[^$%\n]+|[$%\n]/y) ??
          this.fail('the end of the text is missing');
        parts.push(literal(escape === undefined ? plain.replace(/^[$%]{2}\{/, (signs) => signs.slice(1)) : text(fromJson(`"${escape}"`))));
      }
    }
    return parts.length > 1 ? { is: 'call', name: '""', args: parts } : (parts[0] ?? literal(''));
  }

  private directive(quoted: boolean): Expression {
    if (this.expect(/if|for/y, '`if` or `for`') === 'for') {
      const head = this.loopHead();
      this.expect(/~?\}/y, '`}`');
      return call('join', literal(''), { ...head, value: this.template(/%\{~?\s*endfor\s*~?\}/y, quoted) });
    }
    const condition = this.expression();
    this.expect(/~?\}/y, '`}`');
    const then = this.template(/%\{~?\s*else\s*~?\}|(?=%\{~?\s*endif)/y, quoted);
    return call('?', condition, then, this.template(/%\{~?\s*endif\s*~?\}/y, quoted));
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
      const splat = attributesOnly ? undefined : this.take(/\[\*\]|\.\*/y);
      if (splat !== undefined) {
        value = {
          is: 'for',
          names: ['*'],
          collection: call('[*]', value),
          value: this.nested(() => this.postfix({ is: 'name', name: '*' }, splat === '.*')),
        };
      } else if (this.accept(/\.(?!\.)/y)) value = call('.', value, literal(this.take(/\d+/y) ?? this.expect(NAME, 'a name')));
      else if (!attributesOnly && this.accept(/\[/y)) {
        value = call('.', value, this.expression());
        this.expect(/\]/y, '`]`');
      } else return value;
    }
  }

  private primary(): Expression {
    const digits = this.take(/\d+(?:\.\d+)?(?:e[+-]?\d+)?/iy);
    if (digits !== undefined) return literal(Number(digits));
    if (this.accept(/"/y)) return this.template(/"/y, true);
    const marker = this.take(/<<[\w-]+ *\n/y)
      ?.replace(/^<<-?/, '')
      .trim();
    if (marker !== undefined) return this.template(new RegExp(`^[ \\t]*${marker}[ \\t]*$`, 'my'), false);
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
      const key = this.take(/[\w-]+(?=\s*[=:])/y);
      args.push(key === undefined ? this.expression() : literal(key));
      this.expect(/[=:]/y, '`=`');
      args.push(this.expression());
      this.accept(/,/y);
    }
    return { is: 'call', name: '{}', args };
  }

  private loop(end: RegExp): Loop | undefined {
    if (!this.accept(/for(?=\s+\w)/y)) return undefined;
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
