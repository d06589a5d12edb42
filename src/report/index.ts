export { changeOf, compareRuns, type Change } from './comparison.js';
export {
  changeText,
  metricText,
  holdCountText,
  idleText,
  isExactZero,
  measured,
  outcomeText,
  provenance,
  progressText,
  withInterval,
} from './metric-text.js';
export { expectationHint, hintOf, runHint, type Hint } from './hints.js';
export { escaped } from './markdown.js';
export { mainMetricTable, metricList, metricTable } from './metrics.js';
export { measureStrategies, strategiesHtml, strategiesMarkdown, strategiesText } from './recovery.js';
export { expectationLines, provenanceOf, resultsText, runLines, runReport, runText } from './run.js';
export { readResults, readRunFile } from './run-file.js';
export { RunTime } from './run-time.js';
export { RUN_VERSION } from './run-version.js';
export { scorecardHtml, scorecardMarkdown, scorecardOf, scorecardText, type Run, type Scorecard } from './scorecard/index.js';
export { SHARED_DATA, sharePage } from './share-page.js';
export { summaryOf, type Remark } from './run-summary.js';
export { comparePlans, type PlanComparison } from './recovery-comparison.js';
export { titlesOf, type TitledResults, type Titles } from './titles.js';
export { oldPriceNotes } from './cost.js';
