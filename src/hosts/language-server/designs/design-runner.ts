import { isDeepEqual } from '../../../base/index.js';
import { isOmission } from '../../../features/checks/conditions/omissions.js';
import type { Architecture } from '../../../model/index.js';
import { jobDecoder } from '../../../platform/workers/job-transfer.js';
import type { Port } from '../../../platform/workers/thread.js';
import type { AnalysisJob, AnalysisReply } from './analysis-cache.js';
import { Analyser, analyseEarly, orElse, withOmissionWarnings, type Analysis } from './analysis.js';
import { isSmallDesign } from './design-size.js';
import { findingsDelta, resultsDelta } from './results-delta.js';
import { LastAnalysis } from './rewording.js';
import { runPartsOf } from './run-parts.js';

/** A larger design gets the warnings about its omissions from the background simulation. */
const FEW_COMPONENTS = 10;

/** Milliseconds without an edit before omissions are tried. They need further solutions, which would double the time of a keystroke. */
const TYPING_PAUSE = 400;

interface Entry {
  readonly architecture: Architecture;
  analysis: Analysis;
  lacksOmissions: boolean;
}

/** Solves and checks architectures. A new warning about an omission waits for a pause. A shown one is renewed at once, so that it does not flicker. */
export function serveAnalyses(port: Port): void {
  const decode = jobDecoder();
  const reworded = new LastAnalysis<Entry | null>();
  let last: Entry | null = null;
  let sent: Analysis['results'] = null;
  let found: Analysis['findings'] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** True when the last job was cancelled. */
  let isTyping = false;
  const lines: string[] = [];
  const log = (message: string): void => void lines.push(message);
  const analyser = new Analyser(log);
  const reply = (message: AnalysisReply): void => {
    port.post(message);
  };

  const addOmissions = (): void => {
    if (!last?.lacksOmissions) return;
    const shown = last.analysis;
    last.lacksOmissions = false;
    last.analysis = withOmissionWarnings(last.architecture, shown, log);
    if (last.analysis !== shown) reply({ late: last.analysis.findings, log: lines.splice(0) });
  };

  const entryOf = (architecture: Architecture, before: Entry | null, isCancelled: () => boolean): Entry | null => {
    const onWhole = (): void => {
      if (!isSmallDesign(architecture) && !isTyping) reply({ early: analyseEarly(architecture, log) });
    };
    const isFew = architecture.components.length <= FEW_COMPONENTS;
    const lacksOmissions = isFew && before !== null && !before.analysis.findings.some(isOmission);
    const analysis = analyser.analyse(architecture, { isCancelled, triesOmissions: isFew && !lacksOmissions, onWhole });
    return analysis && { architecture, analysis, lacksOmissions };
  };

  port.listen((message) => {
    const { architecture, cancelled, runs } = decode(message) as AnalysisJob;
    if (runs) {
      // The analysed object has its network.
      const design = last && isDeepEqual(last.architecture, architecture) ? last.architecture : architecture;
      reply({ parts: orElse('Dividing', log, () => runPartsOf(design, runs), null), log: lines.splice(0) });
      return;
    }
    const isCancelled = (): boolean => Atomics.load(cancelled, 0) !== 0;
    const isEdit = last?.architecture.file === architecture.file && last.architecture.environment === architecture.environment;
    clearTimeout(timer);
    if (!isEdit) addOmissions();
    const entry = isCancelled() ? null : reworded.of(architecture, () => entryOf(architecture, isEdit ? last : null, isCancelled));
    isTyping = entry === null;
    const { results = null, findings = [] } = entry?.analysis ?? {};
    reply({
      results: results && resultsDelta(results, sent),
      findings: findingsDelta(findings, found),
      cancelled: entry === null,
      log: lines.splice(0),
    });
    sent = results ?? sent;
    if (entry) found = findings;
    last = entry ?? last;
    if (entry?.lacksOmissions) timer = setTimeout(addOmissions, TYPING_PAUSE);
  });
}
