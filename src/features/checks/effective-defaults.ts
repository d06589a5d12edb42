import { atProperty, removeProperty, rule, type Rule } from '../../catalogue/contracts/rule.js';
import { effectiveDefaultsOf } from '../../catalogue/kinds/derived-defaults.js';
import { inOwnSpelling } from '../../model/index.js';

export const effectiveDefault: Rule = rule(
  'component/default-has-effect',
  {
    on: 'component',
    concern: 'validity',
    severity: 'info',
    title: 'A written default replaces a derived value',
    doc: 'Some omitted properties follow from the engine, the machines or the data of a component, and the default of the kind is only their last resort. A written value counts as a fact, also when it equals that default. Remove it if it was only copied, and keep it if it describes the real system.',
    sources: [{ text: 'Verdicts, “Written defaults”', url: 'concepts/verdicts.md#written-defaults' }],
    fixable: true,
    safe: false,
  },
  ({ component }, found, { architecture }) => {
    for (const { property, text, omitted } of effectiveDefaultsOf(component, architecture))
      found(
        atProperty({ component }, property),
        `\`${inOwnSpelling(component, property, text).join(': ')}\` of ${component.name} equals the default, but changes the results: without it, ${omitted}`,
        { ...removeProperty(component, property), interactive: true },
      );
  },
);
