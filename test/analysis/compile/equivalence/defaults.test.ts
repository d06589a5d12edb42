// Writing a property with its default turns no verdict in silence: the results are equal, or a finding or a question names the property.
import { describe, expect, test } from 'vitest';
import { compileDesign } from '../../../../src/analysis/compile/compile.js';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { experimentOf } from '../../../../src/analysis/measure/scenarios/experiment.js';
import type { MetricValues, RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { componentAt } from '../../../../src/catalogue/contracts/view.js';
import { resolvedFactsOf } from '../../../../src/catalogue/kinds/resolved-facts.js';
import { checkUnsolved } from '../../../../src/features/checks/index.js';
import { detailsOf } from '../../../../src/hosts/language-server/designs/details.js';
import { engineDefaultText, type Architecture, type KindDeclaration } from '../../../../src/model/index.js';
import { designOf, plainResults, valuesOf, variedProperties } from '../../../catalogue/kinds/catalogue.js';
import { design, findings } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';
import { isCalled, SUBJECTS, type Subject } from './designs.js';

/** A design with a component `x` of a kind. */
interface Case {
  readonly title: string;
  readonly kind: KindDeclaration;
  readonly text: string;
}

type Assignment = readonly [property: string, text: string];

const TOLERANCE = 1e-6;

/** The defaults of the properties that `x` omits. The region or the calls of a component can give it another one than its kind. */
function defaultsOf({ properties }: KindDeclaration, architecture: Architecture): Assignment[] {
  const x = componentAt(architecture, 'x');
  if (!x) return [];
  const resolved = resolvedFactsOf(x, architecture);
  return properties.flatMap(({ name, default: usual }): Assignment[] => {
    if (usual === null || x.written.some((each) => each.name === name)) return [];
    const own = resolved.find(({ property }) => property === name)?.text;
    return [[name, own ?? engineDefaultText(x.lineage, x.properties.engine, name) ?? usual]];
  });
}

function withWritten({ kind, text }: Case, assignments: readonly Assignment[]): string {
  return text.replace(`${kind.name} x {`, (start) => `${start} ${assignments.map(([name, value]) => `${name}: ${value}`).join('  ')} `);
}

/** The solved metrics, by the text with which an expectation names them. */
function metricsOf({ components, flows, whole }: RunResults): Map<string, Pick<MetricValues[string], 'value' | 'unit' | 'method'>> {
  const tables = [
    ...Object.entries(components).map(([id, { metrics }]) => [id, metrics] as const),
    ...Object.entries({ ...flows, '': whole }),
  ];
  return new Map(
    tables.flatMap(([subject, metrics]) =>
      Object.entries(metrics).map(([name, { value, unit, unbounded, method }]) => [
        `${name}(${subject})`,
        { value: unbounded ? Infinity : value, unit, method },
      ]),
    ),
  );
}

function areClose(one: unknown, other: unknown): boolean {
  if (typeof one === 'number' && typeof other === 'number')
    return one === other || Math.abs(one - other) <= TOLERANCE * Math.min(Math.abs(one), Math.abs(other));
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return one === other;
  const [first, second] = [one as Record<string, unknown>, other as Record<string, unknown>];
  return Object.keys({ ...first, ...second }).every((key) => areClose(first[key], second[key]));
}

/** The input of the simulator, and the solved metrics with the bill. */
function outcomeOf(architecture: Architecture, leftOut: readonly string[] = []): unknown {
  const compiled = compileDesign(architecture);
  const experiments = architecture.scenarios.map((scenario) => experimentOf(scenario, compiled).experiment);
  const metrics = [...metricsOf(plainResults(architecture))].filter(([metric]) => !leftOut.includes(metric));
  return [compiled.network, experiments, Object.fromEntries(metrics.map(([metric, { value, unit }]) => [metric, { value, unit }]))];
}

/** True when the property only gives values to metrics that had none, and that named it as the reason. */
function isAwaited(property: string, omitted: Architecture, written: Architecture): boolean {
  const open = [...metricsOf(plainResults(omitted))].flatMap(([metric, { value, method }]) =>
    value === null && method?.includes(`\`${property}\``) ? metric : [],
  );
  return areClose(outcomeOf(omitted, open), outcomeOf(written, open));
}

/** True for a finding that the property replaces a derived value, or the times of a `workload`. */
function isReported(property: string, architecture: Architecture): boolean {
  return checkUnsolved(architecture).some(({ code, message }) => {
    const position = message.search(new RegExp(`\`${property}[:\`]`));
    return code === 'component/default-has-effect'
      ? position === 0
      : property === 'time' && message.startsWith('`workload`') && position > 0;
  });
}

const SUFFIXES: Readonly<Record<string, (value: number) => string>> = {
  s: (value) => `${(1000 * value).toFixed(6)}ms`,
  ratio: (value) => `${(100 * value).toFixed(6)}%`,
  '1/s': (value) => `${value.toFixed(6)}/s`,
};

/** True when limits between the old and the new metrics turn verdicts, and each of those has a condition that names the property. */
async function isAsked(property: string, omitted: string, written: string): Promise<boolean> {
  const [before, after] = [metricsOf(plainResults(await design(omitted))), metricsOf(plainResults(await design(written)))];
  const limits = [...before].flatMap(([metric, { value, unit }]) => {
    const other = after.get(metric)?.value ?? null;
    if (value === null || other === null || !/^(?:mean|p99|throughput|saturation|errors)\(/.test(metric)) return [];
    const limit = Math.abs(value - other) > 0.2 * Math.max(value, other) ? SUFFIXES[unit]?.((value + other) / 2) : undefined;
    return limit === undefined ? [] : [`expect ${metric} < ${limit}`, `expect ${metric} > ${limit}`];
  });
  const old = solveArchitecture(await design([omitted, ...limits].join('\n'))).expectations;
  const architecture = await design([written, ...limits].join('\n'));
  const turned = withConditions(architecture, solveArchitecture(architecture)).expectations.filter(
    ({ passed }, index) => passed !== null && old[index]?.passed === !passed,
  );
  return turned.length > 0 && turned.every(({ conditions = [] }) => conditions.some(({ text }) => text.includes(`\`${property}\``)));
}

/** The defaults that change a result in silence. A group without any effect needs one design. */
async function silentDefaults(subject: Case): Promise<string[]> {
  const omitted = await design(subject.text);
  const outcome = outcomeOf(omitted);
  const silentIn = async (group: readonly Assignment[]): Promise<string[]> => {
    const text = withWritten(subject, group);
    const written = await design(text);
    const reported = group.filter(([name]) => isReported(name, written));
    const rest = group.filter((each) => !reported.includes(each));
    if (reported.length > 0) {
      // Another default of the group may be the reason for a finding.
      const alone = group.length > 1 ? reported.map((each) => [each]) : [];
      return silentInEach([rest, ...alone]);
    }
    if (areClose(outcome, outcomeOf(written))) return [];
    const [[name, value] = ['', '']] = group;
    if (group.length === 1)
      return isAwaited(name, omitted, written) || (await isAsked(name, subject.text, text)) ? [] : [`${name}: ${value}`];
    const half = Math.ceil(group.length / 2);
    return silentInEach([group.slice(0, half), group.slice(half)]);
  };
  const silentInEach = async (groups: readonly (readonly Assignment[])[]): Promise<string[]> => {
    const found: string[] = [];
    for (const group of groups) if (group.length > 0) found.push(...(await silentIn(group)));
    return found;
  };
  return silentInEach([defaultsOf(subject.kind, omitted)]);
}

function catalogueCase({ title, kind, engine }: Subject, values: Readonly<Record<string, string>> = {}): Case {
  const text = designOf(kind.name, kind.lineage.includes('placed'), { ...(engine !== null && { engine }), ...values });
  return { title: [title, ...Object.entries(values).map(([name, value]) => `with ${name}: ${value}`)].join(' '), kind, text };
}

/** A first draft: no other properties, no dataset, and calls without options. */
function draftCase({ title, kind, engine }: Subject, place: string, properties = ''): Case[] {
  const { name, family } = kind;
  if (!isCalled(kind) && !['app_server', 'function', 'dns'].includes(name)) return [];
  const isProxy = family === 'edge' && name !== 'identity_provider';
  const calls = ['data', 'storage', 'search'].includes(family) ? 'u -> s  s -> x: read  s -> x: write' : 'u -> s -> x';
  const flow = name === 'message_queue' ? 'u -> s  s ~> x  x ~> w' : isProxy ? 'u -> x -> s' : calls;
  const x = `${name} x { ${engine === null ? '' : `engine: ${engine}`}  ${properties} }`;
  const text = `users u { rate: 50/s }  app_server s { time: 2ms }  worker w  ${place === '' ? x : `region r ${place} { ${x} }`}
    flow f { ${flow} }  scenario z { at 1s: fail x for 10s }`;
  return [{ title: `a draft of ${title} ${place} ${properties}`.trim(), kind, text }];
}

const isValid = async ({ text }: Case): Promise<boolean> => (await design(text).catch(() => null)) !== null;

const PLAIN = SUBJECTS.flatMap((subject) => [catalogueCase(subject), ...draftCase(subject, '')]);

/** Each engine in some surroundings, and each kind with one more property. The language refuses some of these. */
const VARIED = SUBJECTS.flatMap((subject, index) => [
  ...draftCase(subject, '"us-east-1"'),
  ...['instance: "m7g.2xlarge"', 'cores: 6', 'managed: on', 'managed: off'].flatMap((properties) => draftCase(subject, '', properties)),
  ...(SUBJECTS[index - 1]?.kind === subject.kind ? [] : variedProperties(subject.kind)).flatMap((property) => {
    const value = valuesOf(subject.kind.name, property).findLast((each) => each !== '' && each !== property.default);
    return value === undefined || property.name === 'engine' ? [] : catalogueCase(subject, { [property.name]: value });
  }),
]);

const VALID: Case[] = [];
for (const subject of sampled('surroundings of defaults', VARIED, 8, ({ title }) => title)) if (await isValid(subject)) VALID.push(subject);

describe('no written default changes a result in silence', () => {
  test.each([...sampled('plain defaults', PLAIN, 6, ({ title }) => title), ...VALID])('$title', async (subject) => {
    expect(await silentDefaults(subject)).toEqual([]);
  });
});

describe('a default that replaces a derived value', () => {
  const reported = async (component: string): Promise<string[]> =>
    (await findings(`users u { rate: 5/s }  ${component}  flow f { u -> x: read }`))
      .filter(({ code }) => code === 'component/default-has-effect')
      .map(({ message }) => message);

  test('is reported in any notation', async () => {
    expect(
      await reported('sql_database x { engine: aurora_postgres  replication_factor: 2  failover: { detect: 0.5m  promote: 30s } }'),
    ).toEqual([
      '`failover: { detect: 0.5m  promote: 30s }` of x equals the default, but changes the results: without it, its engine decides',
    ]);
  });

  test.each(['sql_database x { concurrency: 4 }', 'sql_database x { cores: 8  concurrency: 5 }'])('is not found in `%s`', async (text) => {
    expect(await reported(text)).toEqual([]);
  });

  test('is not shown as the value of an omitted property', async () => {
    const shown = async (body: string): Promise<string | null | undefined> =>
      detailsOf(await design(`sql_database x { ${body} }`), null, 'x')?.properties.find(({ name }) => name === 'concurrency')?.default;
    expect([await shown(''), await shown('cores: 8')]).toEqual(['4', null]);
  });
});
