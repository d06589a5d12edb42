import {
  scorecardHtml,
  scorecardMarkdown,
  scorecardOf,
  scorecardText,
  type Run,
  type Scorecard,
} from '../../../features/scorecard/index.js';
import { oldPriceNotes } from '../../../features/report/index.js';
import { threadCount } from '../../../platform/workers/thread-count.js';
import { EXIT, type Host } from '../host.js';
import { jsonText } from '../output/json.js';
import { loadSolved, type Label } from '../load.js';
import type { ReportOptions } from '../options.js';
import { printFailures } from '../output/expectations.js';
import { simulated, simulationPool } from '../simulation-pool.js';
import type { Terminal } from '../output/terminal.js';
import { isDocument, portableLabel } from '../portable-names.js';

/**
 * `spandrel report FILE`: prints a scorecard. The exit code depends on the solved expectations, as in `spandrel solve`. Failures under injected faults are
 * part of the report and do not affect it.
 */
export async function report(file: string, { format, seed, fail }: ReportOptions, host: Host, terminal: Terminal): Promise<number> {
  const { architecture, results, findings, label } = await loadSolved(file, host, terminal);
  const interrupt = new AbortController();
  const stopListening = host.onInterrupt(() => {
    interrupt.abort();
  });
  const simulations = simulationPool();
  const simulate = async ({ architecture: design, ...run }: Run): ReturnType<Parameters<typeof scorecardOf>[0]['simulate']> => {
    const settings = { ...run, seed, warmup: 'auto' as const };
    const outcome = await simulations.run({ architecture: design, settings, threads: 1 }, undefined, interrupt.signal);
    return simulated(outcome, architecture.name);
  };
  try {
    terminal.progress(`measuring ${architecture.name}`, 0);
    const card = await scorecardOf({
      architecture,
      solved: results,
      findings,
      simulate,
      atOnce: threadCount(architecture),
      onProgress: (ratio) => {
        terminal.progress(`measuring ${architecture.name}`, ratio);
      },
    });
    write(
      { ...card, notes: [...card.notes, ...oldPriceNotes(results, host.today)] },
      format,
      isDocument(format) ? portableLabel(label, host) : label,
      terminal,
    );
    if (results.error !== undefined) return EXIT.usage;
    if (card.gaps.some(({ cause }) => cause === 'not-simulated')) return EXIT.errors;
    return printFailures(results.expectations, terminal) && fail ? EXIT.expectation : EXIT.fine;
  } finally {
    terminal.progress(null);
    stopListening();
    simulations.dispose();
  }
}

function write(card: Scorecard, format: string, label: Label, terminal: Terminal): void {
  switch (format) {
    case 'json':
      terminal.raw(jsonText(labelled(card, label)));
      return;
    case 'markdown':
      terminal.raw(scorecardMarkdown(card, label));
      return;
    case 'html':
      terminal.raw(scorecardHtml(card, label));
      return;
    default:
      terminal.line(scorecardText(card, label, terminal).trimEnd());
  }
}

/** Replaces the URIs of files in a scorecard by their names. */
function labelled(card: Scorecard, label: Label): Scorecard {
  const lines = card.lines.map((line) => ({ ...line, heldBackBy: line.heldBackBy.map((each) => ({ ...each, file: label(each.file) })) }));
  return { ...card, lines };
}
