import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { format } from 'prettier';
import { describe, expect, test } from 'vitest';
import {
  call,
  comment,
  constant,
  inline,
  create,
  method,
  object,
  path,
  perform,
  sum,
} from '../../../../../src/features/export/targets/cdk/code.js';
import { printStatements } from '../../../../../src/features/export/targets/cdk/print.js';
import { quote } from '../../../../../src/features/export/output/javascript.js';
import { HOSTILE } from '../../output/hostile.js';
import { readLiterals } from './typescript.js';

describe('A string in TypeScript', () => {
  test.each(HOSTILE)('%j is read back unchanged', (text) => {
    expect(readLiterals([quote(text)])).toEqual([text]);
  });

  test('any text is read back unchanged, from a single line', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 30 }), (text) => {
        expect(readLiterals([quote(text)])).toEqual([text]);
        expect(quote(text)).not.toMatch(/[\n\r\u2028\u2029]/);
      }),
      { seed: 7, numRuns: 500 },
    );
  });
});

describe('Text from a design cannot become code', () => {
  test.each(HOSTILE.filter((text) => !/^[a-z_$][\w$]*$/i.test(text)))('%j is rejected as a path and as a name', (text) => {
    expect(() => path(text)).toThrow('not a path');
    expect(() => path(`props.${text}`)).toThrow('not a path');
    expect(() => constant(text, path('x'))).toThrow('not a name');
  });

  test.each(HOSTILE)('a comment with %j is one line and does not end another comment', (text) => {
    const lines = printStatements([comment(text), perform(call('run'))], 0);
    expect(lines).toHaveLength(2);
    expect(lines[0]).not.toContain('*/');
  });

  test.each(['__proto__', 'constructor', 'a b', 'a-b', '\n', '${x}'])('the key %j creates an own property', (key) => {
    const [line = ''] = printStatements([constant('x', inline([[key, 1]]))], 0);
    expect(Object.entries(runInNewContext(`${line} x;`) as object)).toEqual([[key, 1]]);
  });
});

describe('The format matches Prettier', () => {
  const long = 'a sentence that is long enough to push a call over the width of a line';
  test.each([
    [
      'an object of several lines',
      constant(
        'x',
        create(
          'Service',
          path('this'),
          'Web',
          object([
            ['port', 8080],
            ['zones', ['a', 'b']],
          ]),
        ),
      ),
    ],
    ['a call that does not fit', perform(call('allow', path('groups.balancer'), path('groups.storefront'), 8080, long))],
    ['a list that does not fit', constant('x', object([['zones', [long, long]]]))],
    [
      'a method of a call',
      perform(
        method(
          call('Validations.of', path('group')),
          'acknowledge',
          object([
            ['id', 'x'],
            ['reason', long],
          ]),
        ),
      ),
    ],
    ['a sum', constant('x', object([['address', sum(path('a.b'), ':443')]]))],
    [
      'quotes within quotes',
      constant(
        'x',
        inline([
          ['a', `it's`],
          ['b', 'say "x"'],
          ['c', `'"`],
        ]),
      ),
    ],
    ['shorthand', constant('x', inline([['groups', path('groups')]]))],
  ])('%s', async (_, statement) => {
    const text = `${printStatements([statement], 0).join('\n')}\n`;
    expect(text).toBe(await format(text, { parser: 'typescript', printWidth: 120, singleQuote: true, trailingComma: 'all' }));
  });
});
