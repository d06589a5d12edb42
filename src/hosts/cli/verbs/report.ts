import { scorecard, solvedScorecard } from '../../../api/scorecard.js';
import { weaknesses } from '../../../api/weaknesses.js';
import {
  scorecardHtml,
  scorecardMarkdown,
  scorecardSummary,
  scorecardText,
  solvedRowsText,
  trialLines,
} from '../../../features/scorecard/print.js';
import { withFileNames, type Scorecard } from '../../../features/scorecard/card.js';
import { withWeaknesses } from '../../../features/scorecard/with-weaknesses.js';
import type { WeaknessReport } from '../../../features/weaknesses/weakness.js';
import { MECHANISM_LABELS, skippedFaultsIn } from '../../../features/weaknesses/wording.js';
import { oldPriceNotes } from '../../../features/report/index.js';
import { diskFor } from '../disk.js';
import { EXIT, type Host } from '../host.js';
import { jsonText } from '../output/json.js';
import { loadSolved, sourceOf, type Label } from '../load.js';
import type { ReportOptions } from '../options.js';
import { printFailures } from '../output/expectations.js';
import { withRuntime } from '../simulation-pool.js';
import type { Terminal } from '../output/terminal.js';
import { isDocument, portableLabel } from '../portable-names.js';
import { fixTargetsOf } from '../../../features/scorecard/fix-targets.js';

/** `spandrel report FILE`: prints a scorecard. It has the verdicts and the exit code of `spandrel solve`, on which the trials have no effect. */
export async function report(file: string, options: ReportOptions, host: Host, terminal: Terminal): Promise<number> {
  const design = await loadSolved(file, host, terminal);
  const { results, label, input } = design;
  const { seed, format } = options;
  const isLive = format === 'text';
  if (isLive) terminal.line(solvedRowsText(await solvedScorecard(design), terminal));
  const { onPartial, onFound, end } = isLive && host.terminal.err ? arrivals(terminal) : {};
  const card = await withRuntime(host, terminal, async (own): Promise<Scorecard> => {
    const runtime = options.budget === undefined ? own : { ...own, budget: 1e6 * options.budget };
    const rated = await scorecard(design, { seed, onPartial }, runtime);
    if (!options.search) return rated;
    const search = { seed, spent: rated.budget.spent, targets: fixTargetsOf(rated), ...(onFound && { onFound }) };
    return withWeaknesses(rated, await weaknesses(sourceOf(input, host.variant), diskFor(input.path, host), search, runtime));
  });
  end?.();
  const notes = [...card.notes, ...oldPriceNotes(results, host.today)];
  write({ ...card, notes }, options, isDocument(options.format) ? portableLabel(label, host) : label, terminal);
  if (results.error !== undefined) return EXIT.usage;
  if (card.gaps.some(({ cause }) => cause === 'not-simulated')) return EXIT.errors;
  if (card.skipped) return EXIT.errors;
  if (card.search && skippedFaultsIn(card.search) > 0) return EXIT.errors;
  return printFailures(card.expectations, terminal, options.strict) && options.fail ? EXIT.expectation : EXIT.fine;
}

/** Notes each outcome of a fault and each weakness once. Their order depends on the threads, so they are no part of the result. */
function arrivals(terminal: Terminal): {
  onPartial?: (card: Scorecard) => void;
  onFound?: (found: WeaknessReport) => void;
  end?: () => void;
} {
  const shown = new Set<string>();
  const show = (lines: readonly string[]): void => {
    for (const line of lines) {
      if (!shown.has(line)) terminal.note(`  ${line}`);
      shown.add(line);
    }
  };
  return {
    end: () => {
      if (shown.size > 0) terminal.note('');
    },
    onPartial: (card) => {
      show(trialLines(card));
    },
    onFound: (found) => {
      show(found.weaknesses.map(({ mechanism, component }) => `! ${MECHANISM_LABELS[mechanism]}: ${component}`));
    },
  };
}

function write(card: Scorecard, { format, details }: ReportOptions, label: Label, terminal: Terminal): void {
  switch (format) {
    case 'json':
      terminal.raw(jsonText(withFileNames(card, label)));
      return;
    case 'markdown':
      terminal.raw(scorecardMarkdown(card, label));
      return;
    case 'html':
      terminal.raw(scorecardHtml(card, label));
      return;
    default:
      terminal.line((details ? scorecardText : scorecardSummary)(card, label, terminal).trimEnd());
  }
}
