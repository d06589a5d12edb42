// The exports and fields that only their owners may use. A row applies to the files `within`, by default all, `except` some.
// A path is a glob. `from` matches the imported module. The layers are in .config/dependency-cruiser.cjs.
import { declaredRuleCodes } from '../generate/declared-rules.mjs';

/** The files of design rules. */
const RULES = [
  'src/features/checks/**',
  'src/catalogue/**/*checks.ts',
  'src/catalogue/{aws-plan,pricing}/*rules.ts',
  'src/catalogue/kinds/data/{sql_database/instance-class,time_series_database/small-inserts}.ts',
];

/** The kinds and the rules, with all code that they share. */
const CATALOGUE = ['src/catalogue/**', 'src/features/checks/**'];

/** The step of the sizer for consumers. It is in the catalogue, so that rules reach it. */
const CONSUMER_SIZER = 'src/catalogue/kinds/messaging/message_queue/lag.ts';

/** The files that build a network or its faults, for which no engine can have run yet. A stand-in is such a network. */
const BUILDERS = [
  'src/analysis/compile/{compile,mechanisms/streams}.ts',
  'src/analysis/compile/devices/**',
  'src/analysis/measure/scenarios/{experiment,retained-log}.ts',
  'src/features/export/programs/stand-in/scene.ts',
];

const rates = (names, ...readers) => ({
  names,
  except: ['src/analysis/measure/call-rates.ts', 'src/analysis/compile/first-try-rates.ts', ...readers],
  message: 'Read one of the three rates of src/analysis/measure/call-rates.ts.',
});

const SIZES = 'Pass the demand to a function of src/catalogue/contracts/reserve.ts.';
const FACTS = 'A rule reads a fact with solvedMetric or neededShare of src/catalogue/contracts/rule.ts.';
const SEARCH = 'Pass a goal to src/features/fixes/search/search.ts.';
const DIAGNOSIS = 'Ask src/analysis/judge/diagnosis/index.ts, or add the mechanism there.';
const GUESSES = 'Add a source to src/analysis/probe/guesses/sources.ts, and read the `conditions` of the verdict.';
const WORDING = 'Take the words of a verdict from src/analysis/judge/verdict-wording/index.ts.';
const TOPOLOGY = 'Read the topology of the store from src/catalogue/contracts/deployment/store-topology.ts.';
const DOCUMENT = 'Build the blocks of src/features/report/document/blocks.ts, and pass them to a renderer of that folder.';

const STORE_TOPOLOGY = 'src/catalogue/contracts/deployment/store-topology.ts';
/** The code of the stores with a primary, and the code that judges, bills or exports them. */
const TOPOLOGY_READERS = [
  'src/catalogue/kinds/data/{sql_database,document_database,graph_database,key_value_store,cache}/**',
  'src/catalogue/{contracts,aws-plan}/**',
  'src/analysis/*/{anomalies,call-sites,downtime,guesses,protections,records,scenarios,trials}/**',
  'src/features/{checks,fixes,review,risks,export/targets/kubernetes}/**',
];

/** The features that print reports. */
const REPORTS = ['src/features/{report,risks,options,review,calibrate,rehearsal,sweep,optimize}/**'];
const RENDERERS = 'src/features/report/document/**';
/** The tags of a page, a table or a chart, and the rule of a table in Markdown. */
const MARKUP = String.raw`/<(html|table|tr|td|h[1-3]|ul|ol|details|svg|polyline)\b|\| ?:?---/`;
/** A clause that tells the author which text to write. */
const ADVICE = '/[;:] (write|set|add|use|give) [^;]*`/';

/** The parts of the rule codes before the slash. A selector has no literal slash in a pattern. */
const RULE_SUBJECTS = [...new Set(declaredRuleCodes().map((code) => code.split('/')[0]))].join('|');
const RULE_CODE = String.raw`/^(${RULE_SUBJECTS})\x2F[a-z0-9-]+$/`;
/** The places where the type `RuleCode` checks one code. */
const TYPED_CODE =
  'CallExpression[callee.name=/^(rule|designRule|omissionRule|isFindingOf|excessOfRule|reportExcesses|excessCheck|engineCheck)$/] > *, Property[key.name=/^(belongsTo|rule)$/] > *, VariableDeclarator[id.typeAnnotation.typeAnnotation.typeName.name="RuleCode"] > *';
/** Matches a node whose child at `path` is `code` or `something.code`. */
const hasCodeAt = (path) => `:matches([${path}.name="code"], [${path}.property.name="code"])`;
const SUBJECT = 'Declare the fact on the rule, in a field of src/catalogue/contracts/rule-subject.ts, and read it with `ruleOfFinding`.';

/** The fields and variables that have a sentence of ours. */
const SENTENCE = '/^(reason|mainReason|message|method|note|sentence|why|remark|question|headline|advice|problem)$/';
const PRINTED_TEXT = '"text"';
const isSentence = (node, names = SENTENCE) => `:matches([${node}.name=${names}], [${node}.property.name=${names}])`;
const TYPED_FIELD = 'Decide on a typed field, and not on the words of a text. src/model/clauses.ts has the parts of a reason or a method.';
const SEARCH_METHOD = '/^(includes|startsWith|endsWith|split|replace|replaceAll|match|matchAll|search|indexOf|lastIndexOf)$/';
/** A printer may handle backticks and the mark at the end of a sentence. */
const PUNCTUATION = String.raw`[arguments.0.value="${'`'}"], [arguments.0.regex.pattern=/^\\[.?][?]?[$]$/]`;

export const OWNED_EXPORTS = [
  // The tables of hovers are part of a hover's own Markdown.
  { names: ['markdownTable'], within: REPORTS, except: [RENDERERS, 'src/features/report/metrics.ts'], message: DOCUMENT },
  { from: String.raw`/verdict-wording/(?!index\.js$)`, message: WORDING },
  // Only the test of guesses varies a default.
  {
    names: ['defaultsIn', 'guessesIn', 'withTypicalNetwork', 'withTypicalTimeouts', 'withRandomRouting', 'withAwaitedDeliveries'],
    except: ['src/analysis/probe/guesses/**', 'src/analysis/probe/ranges/solve-ranges.ts'],
    message: GUESSES,
  },
  { from: String.raw`/guesses/(bracket|screening|joint)\.js$`, message: GUESSES },
  { names: ['designVariantsAt'], except: ['src/analysis/judge/results-of.ts'], message: GUESSES },
  rates(['demandedLoad', 'steadyVisits', 'offeredLoadAtFixedBatches']),
  rates(['steadyStateLoad', 'firstTryRates'], ...BUILDERS),
  // These two read times, and no rates.
  rates(['offeredLoad'], ...BUILDERS, 'src/analysis/measure/schedules/scheduled-runs.ts', 'src/analysis/probe/trials/reaction.ts'),
  // These walk the network of the demanded load.
  rates(
    ['callRates'],
    ...BUILDERS,
    'src/analysis/measure/capacity/{machine-load,list/design-under-load}.ts',
    'src/analysis/judge/causes/cache-misses.ts',
  ),
  rates(['offeredLoadWithBacklog'], 'src/analysis/measure/capacity/consumer-backlogs.ts'),
  rates(['stationDemandOfFlows'], 'src/analysis/judge/causes/load.ts', 'src/features/checks/context.ts'),
  rates(['callsPerRequest'], 'src/features/calibrate/**'),
  // These mark a step with the counter of its call, or find a compiled call by it. They read no rate.
  rates(
    ['callCounterOf'],
    'src/analysis/compile/callers/call-step.ts',
    'src/catalogue/contracts/primitives/network-links.ts',
    'src/features/rehearsal/setup/front/compiled-calls.ts',
  ),
  {
    names: ['TARGET_UTILISATION', 'FAULT_UTILISATION', 'USUAL_GOAL', 'machinesFor'],
    within: CATALOGUE,
    except: ['src/catalogue/contracts/reserve.ts', CONSUMER_SIZER],
    message: SIZES,
  },
  {
    names: ['setAnyProperty'],
    except: [
      'src/analysis/probe/sizer/**',
      'src/catalogue/contracts/capacity-fixes.ts',
      // The override of a limit is a setting or a quota, and buys nothing.
      'src/catalogue/contracts/limits/excess-report.ts',
      // These write no size, but the type of their property does not show that.
      'src/catalogue/kinds/compute/app_server/scaling-checks.ts',
      'src/features/checks/{inapplicable-words,shares}.ts',
      // A hit ratio, the number of consumers, and the limits of a shard decide these sizes.
      'src/catalogue/kinds/{data/cache,messaging/message_queue,search/search_engine}/checks.ts',
      // A throttle, the room for pods, and the count at which an autoscaler settles.
      'src/features/checks/{batches,guests,load}.ts',
    ],
    message: SIZES,
  },
  {
    names: [
      ...['pricingOf', 'SAME_ZONE_RTT', 'CROSS_ZONE_RTT', 'INDEX_ENTRY', 'REDIS_SECONDS_PER_BYTE', 'storageFactorOf', 'storedRecordSize'],
      ...['storageUse', 'timeToFill', 'tierShares', 'compressedShare', 'activeSeries', 'stateSize'],
    ],
    within: RULES,
    message: FACTS,
  },
  {
    from: String.raw`/(prices?|price-\w+|[\w-]*bill|bill-builder|savings|stated-prices)\.js(on)?$|/queueing/(solver|simulator)/`,
    within: RULES,
    message: FACTS,
  },
  {
    from: String.raw`/roles\.js$`,
    names: ['machineRolesOf', 'managedSqlRoles'],
    // The export builds RDS also for a database that the design hosts itself.
    except: [STORE_TOPOLOGY, 'src/catalogue/contracts/deployment/index.ts', 'src/catalogue/kinds/data/sql_database/aws.ts'],
    message: TOPOLOGY,
  },
  {
    names: ['resolvedAcksOf'],
    // These print, compare or export the value of the property.
    except: [
      'src/catalogue/{kinds/resolved-facts,aws-plan/deployed/values}.ts',
      'src/features/{review/weakened,export/targets/kubernetes/stores/postgres}.ts',
    ],
    message: TOPOLOGY,
  },
  { names: ['leversForCauses'], except: ['src/features/fixes/search/levers.ts'], message: SEARCH },
  {
    names: ['regressionsInSteps'],
    except: ['src/features/fixes/gate/gate.ts'],
    message: 'Pass the edit to src/features/fixes/gate/gate.ts.',
  },
  { names: ['sizingEditFor'], except: ['src/features/fixes/search/**'], message: SEARCH },
  {
    names: ['leversOf'],
    except: ['src/features/fixes/search/staged-search.ts'],
    message: SEARCH,
  },
  {
    names: ['capacityStepsFor', 'machinesFor', 'moreProcessorsFixes'],
    within: ['src/features/fixes/search/**'],
    message: 'Ask `sizingEditFor` for sizes.',
  },
  {
    names: ['eventsIn'],
    except: ['src/analysis/judge/diagnosis/**', 'src/analysis/judge/causes/fault-window.ts', 'src/features/risks/causes/harms.ts'],
    message: DIAGNOSIS,
  },
  {
    from: '^(node:)?os$',
    names: ['availableParallelism', 'cpus', 'default'],
    except: ['src/platform/workers/node-limits.ts'],
    message: 'Ask src/platform/workers/node-limits.ts, which knows the limits of a container.',
  },
];

/** The raw course of a run. Results are plain data, so no import shows who reads it. */
export const OWNED_FIELDS = [
  // A view that reads these fields words a verdict on its own.
  {
    names: ['turnsWith', 'failsWith', 'exportAdds', 'faultless'],
    within: [
      'src/ui/**',
      'src/hosts/{cli,mcp,vscode,playground}/**',
      'src/features/report/**',
      'src/features/**/{print/**,print.ts,wording.ts,text.ts}',
    ],
    message: WORDING,
  },
  {
    names: ['faultRuns'],
    except: [
      'src/analysis/{judge/diagnosis,measure/metrics,measure/schedules}/**',
      'src/analysis/{measure/scenarios/unsimulated,judge/results-of,judge/caveats/guest-memory}.ts',
    ],
    message: DIAGNOSIS,
  },
  {
    names: ['acks', 'hasLaggingReaders'],
    within: TOPOLOGY_READERS,
    // These check the written value, repeat the layout of an earlier export, and count the quorum of a ring.
    except: [
      STORE_TOPOLOGY,
      'src/catalogue/kinds/data/{document_database/checks,sql_database/aws}.ts',
      'src/catalogue/contracts/global-quorums.ts',
    ],
    message: TOPOLOGY,
  },
  {
    names: ['series', 'stories'],
    within: ['src/analysis/judge/causes/**', 'src/features/{risks/weaknesses,fixes}/**'],
    message: DIAGNOSIS,
  },
];

export const OWNED_LITERALS = [
  {
    selector: `Literal[value=${RULE_CODE}]:not(${TYPED_CODE})`,
    within: ['src/**'],
    // The type `RuleCode` checks the tables of these two.
    except: ['src/features/checks/{former-codes,conditions/omissions}.ts'],
    message: `${SUBJECT} For one particular rule, call \`isFindingOf\`.`,
  },
  {
    selector: [
      `CallExpression[callee.property.name=/^(startsWith|endsWith|includes|match|search|split)$/]${hasCodeAt('callee.object')}:not([arguments.0.value="/"][callee.property.name="includes"])`,
      `CallExpression[callee.property.name=/^(test|exec)$/]${hasCodeAt('arguments.0')}`,
    ].join(', '),
    // Elsewhere, `code` is also source text or the name of a region.
    within: [
      'src/api/**',
      'src/features/{checks,edits,fixes,optimize,options,review,risks,sweep,what-if}/**',
      'src/hosts/{language-server,mcp}/**',
    ],
    // Users write `cache/*` in a configuration, and `no-ttl` in a comment.
    except: ['src/features/checks/{configuration,severities,suppressions}.ts'],
    message: SUBJECT,
  },
  {
    selector: [
      `CallExpression[callee.property.name=${SEARCH_METHOD}]${isSentence('callee.object')}:not(${PUNCTUATION})`,
      `CallExpression[callee.property.name=/^(test|exec)$/]${isSentence('arguments.0')}`,
      `BinaryExpression[operator=/^[!=]==$/]${isSentence('left')}[right.value=/ /]`,
      'BinaryExpression[operator=/^[!=]==$/]:matches([left.name="title"], [left.property.name="title"])[right.raw=/^.[a-z]/i]:not([right.raw="null"])',
    ].join(', '),
    except: [
      // These read the files of users, the messages of other tools, and stored baselines.
      'src/features/{import/aws/system,import/containers/stores,calibrate/read/names,checks/configuration}.ts',
      'src/{platform/files/render,hosts/cli/review/api,hosts/cli/baseline}.ts',
      // These print the code between backticks, or break a long line at its punctuation.
      'src/{features/report/document/spans,hosts/playground/editor/findings,hosts/cli/suggestions}.ts',
      // This replaces the names of renamed components, to match the findings of two designs.
      'src/features/review/findings.ts',
      // This counts the words of a remark that a table repeats.
      'src/features/risks/scorecard/print.ts',
    ],
    message: TYPED_FIELD,
  },
  {
    selector: [
      `CallExpression[callee.property.name=${SEARCH_METHOD}]${isSentence('callee.object', PRINTED_TEXT)}`,
      `CallExpression[callee.property.name=/^(test|exec)$/]${isSentence('arguments.0', PRINTED_TEXT)}`,
    ].join(', '),
    // Elsewhere, `text` also names the source of a design.
    within: ['src/analysis/measure/results/**', 'src/features/{report/likely-ranges,report/metrics,diagram/flow/flow}.ts'],
    message: TYPED_FIELD,
  },
  {
    selector: 'MemberExpression[object.property.name="window"][property.name=/^(show(Information|Warning|Error)Message|withProgress)$/]',
    within: ['src/hosts/vscode/**'],
    except: ['src/hosts/vscode/notifications.ts'],
    message: 'Call a function of src/hosts/vscode/notifications.ts, which shows links as text.',
  },
  {
    selector: `CallExpression[callee.name=/^(found|notApplicable|settingNotModelled|onlyForOtherEngine)$/] :matches(Literal[value=${ADVICE}], TemplateElement[value.raw=${ADVICE}])`,
    within: ['src/**'],
    message: 'Pass `advised(problem, advice)` of src/model/advice.ts.',
  },
  {
    selector: `:matches(Literal[value=${MARKUP}], TemplateElement[value.raw=${MARKUP}])`,
    within: REPORTS,
    // The shared page is a program, and a heat map has no lines.
    except: [RENDERERS, 'src/features/report/share-page.ts', 'src/features/sweep/heat-map.ts'],
    message: `${DOCUMENT} Draw a chart with src/features/diagram/drawing/line-chart.ts.`,
  },
  {
    selector: [
      'CallExpression[callee.name="property"] > Literal[value="managed"]',
      'MemberExpression[property.name="managed"]:matches([object.property.name="properties"], [object.name=/^(properties|view|placed)$/])',
      'VariableDeclarator:matches([init.property.name="properties"], [init.callee.name="viewOf"]) > ObjectPattern > Property[key.name="managed"]',
    ].join(', '),
    except: ['src/model/operator.ts'],
    message: 'Ask `operatingModelOf` about machines and failures, and `statedOperatorOf` about the operator.',
  },
  {
    selector: 'ObjectExpression > Property[key.name="change"] Literal[value="set"]',
    within: CATALOGUE,
    except: ['src/catalogue/contracts/rule.ts', CONSUMER_SIZER],
    message: 'Call `setProperty` or `propertyChange`, whose types guard the sizes.',
  },
];

const BY_ENGINE = 'Add the fact to the records in engines/, or to an `EngineTable` of src/model/engine-table.ts.';
/** Matches a node whose child `path` reads an engine: `engine`, `view.engine`, `view?.engine` or `property(component, 'engine')`. */
const engineAt = (path) =>
  `:matches(${['name', 'property.name', 'expression.property.name', 'arguments.1.value', 'expression.object.arguments.0.value']
    .map((end) => `[${path}.${end}="engine"]`)
    .join(', ')})`;
/** A comparison of an engine with a string. The engine of a result is `solver` or `simulator`. */
const engineComparisons = (allowed) =>
  [
    ['left', 'right'],
    ['right', 'left'],
  ]
    .map(([one, other]) => `BinaryExpression${engineAt(one)}[${other}.raw=/^'(?!(${['solver', 'simulator', ...allowed].join('|')})')/]`)
    .join(', ');
/** In these files, `engine` can be that of an ElastiCache cluster, which selects the type of its resource. */
const CACHE_PLAN_READERS = [
  'src/catalogue/{aws-plan/default-alarms,aws-plan/fixed-items,aws-plan/small-environment,aws-resources/elasticache}.ts',
  'src/features/export/targets/{cdk,terraform}/**',
  'src/features/export/edits/stores.ts',
  'src/features/import/aws/properties.ts',
];

/** Code that decides by the name of an engine, where no type reports a new engine. */
export const ENGINE_DECISIONS = [
  { selector: engineComparisons([]), except: CACHE_PLAN_READERS, message: BY_ENGINE },
  { selector: engineComparisons(['valkey', 'memcached']), within: CACHE_PLAN_READERS, message: BY_ENGINE },
  {
    selector: [
      `SwitchStatement${engineAt('discriminant')}`,
      `CallExpression[callee.property.name=/^(startsWith|endsWith|includes|match)$/]${engineAt('callee.object')}`,
      `CallExpression[callee.property.name=/^(includes|has|get|test|exec)$/]${engineAt('arguments.0')}`,
      // A key such as `${kind} ${engine}`.
      `TemplateLiteral[expressions.length=2][quasis.0.value.raw=""][quasis.1.value.raw=" "][quasis.2.value.raw=""]${engineAt('expressions.1')}`,
    ].join(', '),
    // These read the records of all engines, or the names of all products.
    except: ['src/catalogue/kinds/{define-engine,engine-products,wire-protocols}.ts'],
    message: BY_ENGINE,
  },
];
