import { DefaultValueConverter, type CstNode, type GrammarAST, type ValueType } from 'langium';
import { unquoteText } from '../../src/model/index.js';

/** Keeps the backslash of an unknown escape, which Langium's converter drops. */
export class ArchValueConverter extends DefaultValueConverter {
  protected override runConverter(rule: GrammarAST.AbstractRule, input: string, node: CstNode): ValueType {
    return rule.name === 'STRING' ? unquoteText(input) : super.runConverter(rule, input, node);
  }
}
