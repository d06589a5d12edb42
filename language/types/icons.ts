import { isProperty, type Value } from '../generated/ast.js';
import { replacementFix, type Report } from '../validation/report.js';
import type { DataFiles } from '../workspace/data-files.js';
import { describeValue, didYouMean } from './describe.js';
import { isStandard } from '../workspace/library.js';

/** True for the value of the standard property `icon`. */
export function isIconValue({ $container: property }: Value): boolean {
  return isProperty(property) && property.declaration?.$refText === 'icon' && isStandard(property.declaration.ref);
}

/**
 * The URI of the image that `icon` names. Empty for a file that cannot be shown. That is only a warning, because no result depends on an
 * icon, and a design is often copied without it.
 */
export function evaluateIcon(value: Value, files: DataFiles, report: Report | null): string {
  if (value.$type !== 'Text') {
    report?.error('wrong-type', `Expected a path in quotes, such as \`"icons/shop.svg"\`, found ${describeValue(value)}`, value);
    return '';
  }
  const found = files.iconOf(value);
  if (!('code' in found)) return found.file;
  const { code, message, suggestion } = found;
  const fixes = suggestion === undefined ? [] : [replacementFix(value, JSON.stringify(suggestion))];
  report?.warning(code, message + didYouMean(suggestion), value, ...fixes);
  return '';
}
