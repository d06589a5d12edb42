import { expect, test } from 'vitest';
import { judge } from '../../../src/analysis/judge/verdict/judge.js';
import { isSet } from '../../../src/catalogue/contracts/stated-values.js';
import { budgetVerdict } from '../../../src/features/risks/scorecard/error-budget.js';
import { ABOUT_PROPERTIES, modelName } from '../../../src/model/index.js';
import { design, solved, value } from '../../catalogue/kinds/design.js';
import { changesFor, variablesOf } from '../../../src/features/edits/variables.js';
import { withText } from '../../features/optimize/designs.js';
import { problems, repaired } from '../reading.js';
import { designWith, SPECIMENS } from '../../support/engines.js';

test.each(SPECIMENS)('an own kind of $kind.name ($engine) that declares each standard property keeps their defaults', async (specimen) => {
  const { name, properties, aliases } = specimen.kind;
  const text = designWith(new Map([['x', specimen]]));
  const componentIn = async (source: string) => (await design(source)).components.find(({ id }) => id === 'x')!;
  const standard = await componentIn(text);
  const isFree = (each: string): boolean => each !== 'engine' && !isSet(standard, modelName(standard.lineage, each));
  // One name of a spelling can be the design's own, or both.
  for (const declared of [properties, ...(aliases.length > 0 ? [aliases, [...properties, ...aliases]] : [])]) {
    const names = declared.map((each) => each.name).filter(isFree);
    const declarations = names.map((each) => `property ${each}: text = "own"`).join('\n');
    const own = await componentIn(`kind mine extends ${name} {\n${declarations}\n}\n${text.replace(`${name} x {`, 'mine x {')}`);
    const values = Object.entries(own.properties).filter(([key]) => !/^(?:mine\.|system$)/.test(key) && !ABOUT_PROPERTIES.includes(key));
    expect(Object.fromEntries(values)).toEqual({ ...standard.properties });
    expect(names.filter((each) => isSet(own, each) && each !== 'system' && !ABOUT_PROPERTIES.includes(each))).toEqual([]);
  }
});

test.each(['workers: integer = 4', 'workers: text = "four"', 'replicas: integer = 4', 'time: duration = 1s'])(
  'a kind of a design keeps its own property %s',
  async (declaration) => {
    const meanWith = async (body: string) =>
      value(await solved(`kind rails extends app_server { ${body} }  users u { rate: 50/s }  rails s  u -> s`), 'flows.default.mean');
    expect(await meanWith(`property ${declaration}`)).toBe(await meanWith(''));
  },
);

test.each(['app_server', 'placed'])('a kind that extends %s passes its own property to its parts, and is sized by it', async (base) => {
  const text = (count: number): string =>
    `kind tier extends ${base} { property replicas: integer 1..9 = 2  app_server inner { replicas: replicas } }\ntier t { replicas: ${count} }`;
  expect(value(await solved(text(3)), 'components.t.inner.instances')).toBe(3);
  await withText(text(3), async (loaded) => {
    const sizes = variablesOf(loaded.architecture, null).filter(({ id }) => id === 't.replicas');
    expect(sizes).toHaveLength(1);
    expect(loaded.edited(changesFor(sizes, [sizes[0]!.sizes.findIndex((size) => size.text === '5')]))).toBe(text(5));
  });
});

test.each([
  ['replicas: integer 2..5 = 3', 'replicas: 3'],
  ['encryption: encryption = both', 'encryption: both'],
  ['public: flag', ''],
])('`property %s` gets a warning, whose fix uses the standard property', async (declaration, setting) => {
  const text = (body: string): string => `kind k extends app_server { ${body} }`;
  expect(await problems(text(`property ${declaration}`))).toEqual([`hidden-name at ${declaration.split(':')[0]}`]);
  expect(await repaired(text(`property ${declaration}`))).toBe(text(setting));
});

test.each([
  'kind k extends app_server { property replicas: text }',
  'kind k extends placed { property replicas: integer = 2  app_server a { replicas: replicas } }',
])('%s gets no warning', async (text) => {
  expect(await problems(text)).toEqual([]);
});

test('no edit writes the value of a standard property into an own one', async () => {
  await withText('kind k extends app_server { property replicas: text }\nk a { replicas: "two" }', async (text) => {
    expect(text.canEdit([{ change: 'set', component: 'a', property: 'replicas', value: '3' }])).toBe(false);
  });
});

const OWN_REGION = `kind site extends region { property mtbf: duration = 30d
    property mttr: duration = 1d }
  site eu "eu-west-1"
  users u { rate: 20/s } app_server a { in: eu  replicas: 2 } flow f { u -> a }
  expect yearly_availability(f) > 99.9%`;

test('a region with its own `mtbf` has the yearly availability of a standard one', async () => {
  const [own] = (await solved(OWN_REGION)).expectations;
  const [standard] = (await solved(OWN_REGION.replace('site eu', 'region eu'))).expectations;
  expect(own!.value).toBeLessThan(1);
  expect(own).toEqual(standard);
});

test('NaN passes neither an expectation nor an error budget', () => {
  const estimate = { text: '', metric: 'errors', subject: 'f', limit: 1, unit: '1', line: 1, file: '', reason: null, meets: true } as const;
  const open = { passed: null, value: null };
  expect(judge({ ...estimate, value: NaN }, [])).toMatchObject(open);
  expect(judge({ ...estimate, value: 0 }, [{ type: 'typical-failures', effect: 'remark', details: { value: NaN } }])).toMatchObject(open);
  const objective = { text: '', allowedSeconds: 60 };
  expect(budgetVerdict([{ flow: 'f', objective, secondsPerYear: NaN, ceiling: NaN, range: [0, 0], risks: [] }])?.grade).toBe('unrated');
});
