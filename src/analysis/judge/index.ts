// The stage `judge`: the verdicts of expectations, with their causes and their wording.
// Code outside the analysis imports only these names. README.md has the overview.
export { resultsOfMeasurements } from './results-of.js';
export {
  hasLastingPeak,
  hasLoadShape,
  hasSuddenPeak,
  metricsAtDailyPeak,
  networkOfArchitecture,
  solveArchitecture,
  solveAtPeak,
  solveCandidate,
  solveOnDemand,
} from './solve.js';
export {
  VERDICT_EVENTS,
  designVerdictsWithoutCauses,
  plannedEvents,
  scenarioVerdictsWithoutCauses,
  verdictsInSteps,
  verdictsOf,
  type VerdictOptions,
} from './verdicts.js';
export { blamedComponentOf, blamedResourceOf } from './causes/blamed-resource.js';
export { causeRemarks, causeText } from './causes/cause-text.js';
export { withFaultWindowCauses } from './causes/fault-window.js';
export { isLagMetric } from './causes/index.js';
export { withSimulatedCauses } from './causes/latency.js';
export { failedRequestsCaveat } from './caveats/failed-requests.js';
export { hangingRequestsCaveat } from './caveats/hanging-requests.js';
export { inapplicableMetricWording } from './caveats/inapplicable-metric.js';
export { missingFaultEffect } from './caveats/omitted-faults.js';
export { unfinishedTimeCaveat } from './caveats/run-length.js';
export { uncountedStateText } from './caveats/shared-state.js';
export { omitsTypicalFailures } from './caveats/typical-failures.js';
export { aftermathsOf, eventsIn, starvationsIn } from './diagnosis/index.js';
export { OWED_WORK } from './diagnosis/starvation.js';
export { failedShareOf, isOftenSaturated, timelineMeanOf } from './diagnosis/timeline.js';
export {
  TIME_KINDS,
  TRACE_NAMES,
  type FlowExplanation,
  type LatencySplit,
  type TimeKind,
  type Trace,
  type TraceName,
  type TraceSegment,
  type TraceSpan,
} from './explain/explanation.js';
export { explainInSteps, explainLatency, type ExplanationSettings } from './explain/index.js';
export {
  TIME_KIND_LABELS,
  TRACE_LABELS,
  abortLabel,
  explanationTitle,
  requestsLabel,
  shareLabel,
  timeLabel,
  timeUseLabel,
} from './explain/labels.js';
export { latencySplitRows, waterfallRows } from './explain/rows.js';
export { sourceLineLabel, withSourceLines, type Line, type PublicExplanation } from './explain/source-lines.js';
export { confirmationOf } from './runs/confirmation-status.js';
export { verdictsAfterRun } from './runs/full-run.js';
export type { RunProgressListener } from './runs/judged-run.js';
export { needsCauseRuns, needsTraces, wantsSimulation, type SimulationMode } from './runs/needs-simulation.js';
export { overruledMetricsIn, overrulingMetrics } from './runs/overruled-metrics.js';
export { simulationPreviewOf } from './runs/preview.js';
export { quickAnswer } from './runs/quick-answer.js';
export { LARGE_RUN_EVENTS, verdictRunsOf } from './runs/run-sequence.js';
export { expectedWallSeconds, fullRunSize } from './runs/run-size.js';
export {
  briefConditionText,
  OMITTED_FACT_TYPES,
  assumedFactsText,
  defaultValueName,
  defaultsText,
  excessVerdictSentences,
  expectationCountText,
  expectationSentence,
  expectationValueText,
  factsText,
  failingCaseText,
  failOnlyOnGuesses,
  failsOnGuess,
  failureMessage,
  hasUntestedGuess,
  hasValueToShow,
  ifUpText,
  isByChance,
  isQualifiedPass,
  measuredText,
  metricNameText,
  omittedFactAdvice,
  omittedFactText,
  outageText,
  overallOutcome,
  qualifiedSentence,
  sentenceBesideExcess,
  shortcutText,
  solvedText,
  unlessText,
  verdictForm,
  verdictQualifier,
  verdictQuestion,
  verdictRemarks,
  verdictSentence,
  verdictStatement,
  verdictWording,
  whyText,
  fillConditions,
  withoutRunAdvice,
  withFullStop,
} from './verdict-wording/index.js';
export { extremeLoad } from './verdict/changing-load.js';
export { excludedWorkOf } from './verdict/excluded-work.js';
export { judge, quoteVerdict, rejudge, rejudgeTrial, savedVerdict } from './verdict/judge.js';
export { callsWithoutTimeoutOf } from './verdict/late-answers.js';
export type { ValueInterval } from './verdict/run-evidence.js';
export { PropertyLog, type PropertyReads } from './verdict/property-reads.js';
export { verdictKey } from './verdict/verdict-key.js';
export { beyondTestWording } from './caveats/tested-capacity.js';
