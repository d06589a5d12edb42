/** The parts of an answer about sizes that come from constants and calculations. */
import { oneLine } from '../../../base/index.js';
import { fieldText, fixedExpressionText, isBefore, type Architecture, type Change } from '../../../model/index.js';
import type { Answer, Edit, Obstacle } from '../answer.js';
import type { DesignText } from '../../edits/design-text.js';
import { sizeOf, type Variable } from '../../edits/variables.js';

/** The text of a size that is a constant or a calculation. Null for a literal, and for a size that is not written. */
export function expressionOf({ statement, parameter, name }: Variable): string | null {
  const [property, field] = (parameter ?? name).split('.');
  const { text, aliasText, expression } = statement.written.findLast((each) => each.name === property) ?? {};
  if (text === undefined || !expression) return null;
  const [own, result] = [aliasText ?? text, expression.result].map((each) => (field === undefined ? each : fieldText(each, field)));
  return own === undefined || own === result ? null : oneLine(own);
}

function originOf(variable: Variable, architecture: Architecture): string {
  const expression = expressionOf(variable);
  return expression === null ? 'an expression' : `\`${expression}\`, ${fixedExpressionText(expression, architecture)}`;
}

/** The obstacle of a size that is not searched, because a new value would replace its expression. */
export function expressionObstacle(variable: Variable, architecture: Architecture): Obstacle {
  const text = `${variable.id} stays at ${sizeOf(variable, variable.written).text}, because it comes from ${originOf(variable, architecture)}; only a number, or a constant of this file without other uses, is searched`;
  return { type: 'expression', text, isRemoved: false };
}

/** The same size among those that stay. */
export function keptExpression(variable: Variable, architecture: Architecture): Answer['kept'][number] {
  const reason = `it comes from ${originOf(variable, architecture)}, and was not searched`;
  return { variable: variable.id, value: sizeOf(variable, variable.written).text, reason };
}

/** Adds an effect for each size that comes from an expression: the edit changes a constant, or overrides the expression in the environment. */
export function withExpressions(edit: Edit, changes: readonly Change[], variables: readonly Variable[], design: DesignText): Edit {
  const { constants = [], file } = design.architecture;
  const effects = edit.sizes.flatMap(({ name }) => {
    const variable = variables.find(({ id }) => id === `${edit.component}.${name}`);
    const expression = variable ? expressionOf(variable) : null;
    if (expression === null) return [];
    const source = constants.find((each) => each.name === expression)?.source;
    const isEdited =
      source?.file === file &&
      design.replacements(changes).some(({ range }) => !isBefore(range.start, source.start) && !isBefore(source.end, range.end));
    return `${name} comes from \`${expression}\`; the edit ${isEdited ? 'changes this constant' : 'overrides it in the environment'}`;
  });
  return { ...edit, effects: [...effects, ...edit.effects] };
}
