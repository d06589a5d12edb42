import * as v from 'valibot';
import type { ResourceType } from '../../catalogue/contracts/metrics/resource.js';
import type { ExpectationResult } from '../../catalogue/contracts/metrics/results.js';
import { newerFormat } from '../../model/index.js';
import { ACCOUNT_TERMS } from '../../queueing/network/account.js';
import { RUN_VERSION } from './run-version.js';
import { AboutSchema } from './about.js';
import { AnomaliesShape } from './anomaly-file.js';
import { StoriesShape } from './story-file.js';
import type { TitledResults } from './titles.js';
import type { CaveatType } from '../../catalogue/contracts/scenarios/caveat-types.js';
import { fillConditions, savedVerdict } from '../../analysis/judge/index.js';
import { instantFaultField } from '../../analysis/measure/index.js';

/** Saved runs contain no longer texts. */
const Text = v.pipe(v.string(), v.maxLength(10_000));
const number = v.number();
const Course = v.array(v.nullable(number));

/** One of several words. Words of a later version become `other`, so that the rest of the run can be shown. */
function oneOf<const W extends readonly string[]>(words: W, other: W[number]): v.GenericSchema<unknown, W[number]> {
  return v.pipe(
    Text,
    v.transform((word): W[number] => words.find((each) => each === word) ?? other),
  );
}

type IgnoredCause = NonNullable<ExpectationResult['ignored']>[number]['cause'];

const WordingShape = v.union([Text, v.object({ problem: Text, joint: v.picklist(['; ', ': ']), advice: Text })]);

const Interval = v.nullable(v.tuple([number, number]));
const Accuracy = oneOf(['exact', 'close', 'fair', 'rough', 'simulated'], 'rough');
const FitRange = v.exactOptional(v.tuple([number, v.nullable(number)]));
const FigureShape = v.object({
  value: v.nullable(number),
  unbounded: v.exactOptional(v.literal(true)),
  resource: v.exactOptional(Text),
  offered: v.exactOptional(number),
  atLeast: v.exactOptional(number),
  unfinished: v.exactOptional(v.object({ since: number, seconds: number })),
  limitedBy: v.exactOptional(Text),
  during: v.exactOptional(Text),
  allRoles: v.exactOptional(number),
  lacks: v.exactOptional(v.picklist(['simulation', 'price', 'mechanism'])),
  ci: Interval,
  unit: oneOf(['s', '1/s', 'B', 'B/s', 'ratio', 'USD', 'USD/mo', '1'], '1'),
  accuracy: Accuracy,
  method: Text,
  fitRange: FitRange,
  likely: FitRange,
  ifUp: v.exactOptional(v.array(Text)),
  restsOn: v.exactOptional(v.picklist(['defaults', 'assumptions'])),
  withTimeouts: v.exactOptional(v.object({ value: v.nullable(number), ci: Interval, accuracy: Accuracy })),
  withUnfinished: v.exactOptional(v.object({ value: number, ratio: number })),
});
const MetricsShape = named(FigureShape);

const ResourceShape = v.object({
  component: Text,
  // A type is only shown, so that of a later version can stay.
  type: Text as v.GenericSchema<ResourceType>,
  name: Text,
  rate: number,
  demand: number,
  capacity: number,
  size: number,
  waitsFor: v.exactOptional(Text),
  batch: v.exactOptional(v.object({ share: number, by: v.array(Text) })),
});

const FactShape = v.object({ component: v.exactOptional(Text), property: Text, operation: v.exactOptional(Text) });

const ConditionShape = v.object({
  ...FactShape.entries,
  text: Text,
  question: Text,
  assumption: v.exactOptional(Text),
  parts: v.exactOptional(v.array(Text)),
  failsIf: v.exactOptional(Text),
  basis: v.exactOptional(v.picklist(['joint', 'untested'])),
  bound: v.exactOptional(
    v.object({ side: v.picklist(['at-least', 'at-most']), value: number, unit: FigureShape.entries.unit, assumed: v.nullable(number) }),
  ),
});

const TurningPointShape = v.object({
  component: Text,
  operation: v.exactOptional(Text),
  property: v.exactOptional(Text),
  unit: v.exactOptional(FigureShape.entries.unit),
  value: number,
  under: v.exactOptional(number),
  over: v.exactOptional(number),
});

const TitleList = v.array(v.tuple([Text, v.nullable(v.string())]));

const ResultsShape = v.object({
  architecture: Text,
  environment: v.exactOptional(Text),
  set: v.exactOptional(v.array(v.object({ name: Text, text: Text }))),
  engine: v.picklist(['solver', 'simulator']),
  scenario: v.nullable(Text),
  seed: v.nullable(number),
  flows: named(MetricsShape),
  locations: v.optional(named(named(MetricsShape))),
  components: named(
    v.object({
      kind: Text,
      metrics: MetricsShape,
      endpoints: v.exactOptional(named(MetricsShape)),
      account: v.exactOptional(
        v.object({ unsent: number, groups: v.array(v.object({ consumer: Text, ...v.entriesFromList(ACCOUNT_TERMS, number) })) }),
      ),
      calls: v.exactOptional(
        v.array(
          v.object({ flow: Text, from: Text, mode: v.picklist(['sync', 'async']), attempted: number, completed: number, failed: number }),
        ),
      ),
      ownTime: v.exactOptional(v.nullable(number)),
      peakInFlight: v.exactOptional(v.object({ all: number, perReplica: number })),
      scaledReplicas: v.exactOptional(number),
      resources: v.exactOptional(v.array(ResourceShape)),
    }),
  ),
  systems: v.exactOptional(
    named(v.object({ system: v.nullable(Text), owner: v.nullable(v.string()), components: v.array(Text), metrics: MetricsShape })),
  ),
  whole: MetricsShape,
  expectations: v.array(
    v.object({
      text: Text,
      metric: v.exactOptional(Text),
      subject: v.exactOptional(v.nullable(Text)),
      value: v.nullable(number),
      unbounded: v.exactOptional(v.literal(true)),
      limit: number,
      period: v.exactOptional(v.object({ from: number, until: v.nullable(number) })),
      window: v.exactOptional(v.object({ from: number, until: v.nullable(number) })),
      unit: FigureShape.entries.unit,
      accuracy: v.exactOptional(FigureShape.entries.accuracy),
      passed: v.nullable(v.boolean()),
      engine: v.exactOptional(v.picklist(['solver', 'simulator'])),
      answered: v.exactOptional(v.nullable(number)),
      failedRequests: v.exactOptional(v.object({ share: number, allowed: number })),
      load: v.exactOptional(v.picklist(['peak', 'mean', 'lowest', 'whole'])),
      assumed: v.exactOptional(v.picklist(['limit', 'values'])),
      // Later versions can add types.
      caveats: v.exactOptional(v.array(Text as v.GenericSchema<CaveatType>)),
      // These two tell whether the `reason` of a failure is its cause.
      ignored: v.exactOptional(v.array(v.object({ component: Text, property: Text, cause: Text as v.GenericSchema<IgnoredCause> }))),
      exceeds: v.exactOptional(v.array(v.object({ component: Text, name: Text, run: v.exactOptional(Text) }))),
      decidingDuration: v.exactOptional(number),
      outage: v.exactOptional(v.object({ seconds: number, unfinished: v.exactOptional(v.literal(true)) })),
      holdsIfUp: v.exactOptional(v.array(Text)),
      overload: v.exactOptional(v.object({ component: Text, from: number, until: number, saturation: number })),
      digits: v.exactOptional(number),
      withinInterval: v.exactOptional(v.literal(true)),
      lacksFault: v.exactOptional(v.literal(true)),
      fitRange: FitRange,
      beyondMeasured: v.exactOptional(v.array(Text)),
      excludes: v.exactOptional(
        v.object(v.entriesFromList(['failed', 'unfinished', 'stuck', 'dropped', 'deadLetters', 'unsent'], v.exactOptional(number))),
      ),
      faultless: v.exactOptional(v.literal(true)),
      failsWith: v.exactOptional(
        v.object(v.entriesFromList(['network', 'timeout', 'wait', 'peak', 'routing', 'failures'], v.exactOptional(v.nullable(number)))),
      ),
      exportAdds: v.exactOptional(v.object({ usd: number, items: v.array(Text) })),
      likely: FitRange,
      conditions: v.exactOptional(v.array(ConditionShape)),
      assumes: v.exactOptional(v.array(FactShape)),
      onDefaults: v.exactOptional(v.literal(true)),
      turnsWith: v.exactOptional(v.array(TurningPointShape)),
      why: v.exactOptional(Text),
      mainReason: v.exactOptional(Text),
      // A message to a panel has these two, and a saved run lacks them.
      $clauses: v.exactOptional(v.array(WordingShape)),
      $mainClause: v.exactOptional(WordingShape),
      line: number,
      file: Text,
      reason: v.nullable(Text),
    }),
  ),
  assumedStructure: v.exactOptional(v.array(v.object({ components: v.array(Text), text: Text, properties: v.array(Text) }))),
  leftOut: v.exactOptional(v.array(v.object({ text: Text, line: number, file: Text, reason: Text }))),
  faults: v.optional(
    v.array(
      v.object({
        text: Text,
        component: Text,
        failedZone: v.exactOptional(number),
        at: number,
        duration: v.nullable(number),
        detected: v.exactOptional(v.nullable(v.object({ alert: Text, after: number }))),
        notSimulated: v.exactOptional(v.object({ reason: Text, subjects: v.array(Text) })),
      }),
    ),
    [],
  ),
  outages: v.exactOptional(named(v.array(v.object({ from: number, until: v.nullable(number) })))),
  stories: v.exactOptional(StoriesShape),
  anomalies: v.exactOptional(AnomaliesShape),
  timeline: v.nullable(v.object({ step: v.pipe(number, v.gtValue(0)), series: named(Course) })),
  quick: v.exactOptional(v.object({ fullSeconds: v.nullable(number) })),
  run: v.nullable(
    v.object({
      shortcut: v.exactOptional(
        v.object({
          scale: number,
          simulatedTime: number,
          sampleEvents: number,
          // JSON has null for an infinite value.
          distortion: v.fallback(number, Infinity),
          faultError: v.fallback(number, Infinity),
          fluid: v.exactOptional(v.literal(true)),
        }),
      ),
      events: number,
      simulatedSeconds: number,
      warmupSeconds: number,
      wallSeconds: number,
      replications: number,
      extendedFrom: v.exactOptional(number),
      atDailyPeak: v.exactOptional(v.literal(true)),
    }),
  ),
  bill: v.optional(
    v.array(
      v.object({
        component: Text,
        what: Text,
        quantity: number,
        unit: Text,
        price: number,
        amount: number,
        hired: v.optional(v.boolean(), false),
        followsSize: v.exactOptional(v.literal(true)),
        source: Text,
        date: Text,
      }),
    ),
  ),
  strategies: v.optional(
    v.array(
      v.object({
        plan: Text,
        strategy: Text,
        rpo: FigureShape,
        rto: FigureShape,
        lostWrites: FigureShape,
        stores: v.exactOptional(v.array(v.object({ store: Text, lostWrites: FigureShape }))),
        planned: v.object({ rpo: FigureShape, rto: FigureShape }),
        cost: FigureShape,
      }),
    ),
  ),
  notes: v.array(Text),
  titles: v.exactOptional(
    v.object({
      components: TitleList,
      flows: TitleList,
      scenarios: TitleList,
      scenarioAbout: v.exactOptional(v.array(v.tuple([v.string(), AboutSchema]))),
    }),
  ),
});

/** A record with user-chosen keys, in an object without a prototype. Valibot's own record drops the keys `__proto__` and `constructor`. */
function named<const S extends v.GenericSchema>(value: S): v.GenericSchema<unknown, Readonly<Record<string, v.InferOutput<S>>>> {
  return v.pipe(
    v.custom<object>((input) => typeof input === 'object' && input !== null && !Array.isArray(input)),
    v.transform((input) => Object.entries(input)),
    v.array(v.tuple([Text, value])),
    v.transform((entries) => {
      const out = Object.create(null) as Record<string, v.InferOutput<S>>;
      for (const [name, each] of entries) out[name] = each;
      return out;
    }),
  );
}

/** Validates results from a file, a page or a message. Null when they are invalid. Unknown fields are dropped. */
export function readResults(value: unknown): TitledResults | null {
  const read = v.safeParse(ResultsShape, value);
  if (!read.success) return null;
  const { bill, strategies, locations, ...results } = read.output;
  const expectations = results.expectations.map(({ passed, ...estimate }) => fillConditions(savedVerdict({ ...estimate, passed })));
  // The format has the name of a fault only as the first word of its statement.
  const faults = results.faults.map((fault) => ({ ...fault, ...instantFaultField(fault.text.split(' ', 1)[0] ?? '') }));
  return { ...results, expectations, faults, ...(bill && { bill }), ...(strategies && { strategies }), ...(locations && { locations }) };
}

/** The output of `spandrel simulate --all --format json`. */
const AllShape = v.object({ runs: v.pipe(v.array(v.unknown()), v.minLength(1)), strategies: v.optional(v.unknown()) });

/**
 * Reads the runs of a file: one run that the editor saved or `spandrel simulate --format json` printed, or all runs of `spandrel simulate
 * --all --format json`, with the design without a scenario first. Returns the reason as text when the file cannot be read.
 */
export function readRunFile(text: string): readonly TitledResults[] | string {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return 'The file is not valid JSON.';
  }
  const { version } = Object(value) as { version?: unknown };
  const newer = newerFormat('It', version, RUN_VERSION);
  if (newer !== null) return `${newer}.`;
  const all = v.safeParse(AllShape, value);
  const runs = all.success
    ? all.output.runs.map((run, index) => readResults(index === 0 ? { strategies: all.output.strategies, ...Object(run) } : run))
    : [readResults(value)];
  const read = runs.filter((run) => run !== null);
  return read.length === runs.length ? read : 'The file is valid JSON, but contains no simulation results.';
}
