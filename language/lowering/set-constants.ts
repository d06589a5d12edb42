import type { LangiumParser } from 'langium';
import { nearest } from '../../src/base/index.js';
import { quoteText, type Variant } from '../../src/model/index.js';
import { isConstant, type Constant, type Document, type Value } from '../generated/ast.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { didYouMean, oneOf } from '../types/describe.js';
import { Report } from '../validation/report.js';
import type { ArchDocument } from '../workspace/imports.js';
import type { Override } from './constants.js';

/** The constants that a variant sets from outside of the text. */
export class SetConstants {
  readonly overrides: (Override & { readonly report: Report; readonly text: string })[] = [];

  constructor(
    settings: NonNullable<Variant['set']>,
    private readonly document: ArchDocument,
    symbols: VisibleSymbols,
    private readonly parser: () => LangiumParser,
    private readonly report: Report,
  ) {
    for (const { name, text } of settings) {
      const constant = symbols.constant(name);
      const value = constant && this.parse(constant, text.trim());
      if (value) this.overrides.push({ constant, value, text, report: new Report() });
      else if (constant) this.reportInvalid(constant, text, 'Expected a value such as `3x`, `500/s` or `2 * 400k`');
      else
        this.reportUnknown(
          name,
          [...symbols.constants()].flatMap((each) => each.name ?? []),
        );
    }
  }

  /** Reports the errors that the evaluation has found in the values. They have no place in a file, so they point at their constants. */
  reportErrors(): void {
    for (const { constant, text, report } of this.overrides)
      for (const { message } of report.findings) this.reportInvalid(constant, text, message);
  }

  /** A shell removes quotation marks, so a text needs none. */
  private parse(constant: Constant, text: string): Value | undefined {
    const written = constant.value?.$type === 'Text' && !text.startsWith('"') ? quoteText(text) : text;
    const { value: root, lexerErrors, parserErrors } = this.parser().parse<Document>(`let value = ${written}`);
    const [statement, other] = root.elements;
    if (lexerErrors.length + parserErrors.length + root.imports.length > 0 || other || !isConstant(statement)) return undefined;
    // The value sees the names of the file, and adds no references to it.
    Object.assign(root, { $document: Object.create(this.document, { references: { value: [] } }) as unknown });
    return statement.value;
  }

  private reportInvalid(constant: Constant, text: string, cause: string): void {
    this.report.error('invalid-constant', `\`${constant.name ?? ''}\` cannot be set to \`${text}\`. ${cause}`, {
      node: constant,
      property: 'name',
    });
  }

  private reportUnknown(name: string, names: readonly string[]): void {
    const guess = nearest(name, names);
    const advice = names.length === 0 ? '; declare it with `let`' : guess === undefined ? `; expected ${oneOf(names)}` : didYouMean(guess);
    const start = { line: 0, character: 0 };
    this.report.error('unknown-constant', `The design has no constant \`${name}\`${advice}`, {
      file: this.document.uri.toString(),
      start,
      end: start,
    });
  }
}
