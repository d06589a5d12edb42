import type { Insight } from '../../language/context.js';
import { RULES, SOLVED_RULES } from '../checks/index.js';
import type { Architecture } from '../model/index.js';
import { expectationHint, hintOf, mainMetricTable, metricTable } from '../report/index.js';
import type { AnalysisCache } from './analysis-cache.js';
import { METRICS_COMMAND, REVEAL_COMMAND, type ClientOptions } from './protocol.js';
import type { RunStore } from './run-store.js';

/**
 * The analysis results that the language services show: hints beside names and expectations, hovers, and diagnostics. Hovers are
 * short when the client has the command that lists all metrics.
 */
export function createInsight(analyses: AnalysisCache, runs?: RunStore, client = (): ClientOptions => ({})): Insight {
  const metrics: Insight['metrics'] = (architecture, subject, metric) => {
    const results = analyses.get(architecture)?.results ?? null;
    if (metric !== null || client().listsMetrics !== true) return metricTable(architecture, results, subject, metric);
    const table = mainMetricTable(results, subject);
    return table === null ? null : `${table}\n\n${allMetricsLink(architecture, subject)}`;
  };
  return {
    rules: RULES,
    findings: (architecture) => analyses.get(architecture)?.findings ?? null,
    earlyFindings: (architecture) => {
      const findings = analyses.earlyFindings(architecture);
      return findings && { findings, isPending: (code) => SOLVED_RULES.has(code) };
    },
    ready: async (architecture) => (await analyses.compute(architecture)) !== null,
    hint: (architecture, component) => {
      const label = hintOf(analyses.get(architecture)?.results ?? null, component);
      return label === null ? null : { label, tooltip: metrics(architecture, component, null) ?? '' };
    },
    expectationHint: (architecture, index) => expectationHint(analyses.get(architecture)?.results ?? null, index),
    ...(runs && { lastRun: (architecture, scenario) => runs.last(architecture, scenario) }),
    revealCommand: () => (client().revealsStatements === true ? REVEAL_COMMAND : null),
    metrics,
  };
}

function allMetricsLink({ file }: Architecture, subject: string): string {
  // VS Code decodes the address twice, and a parenthesis would end the link.
  const argument = encodeURIComponent(JSON.stringify([{ uri: file, subject }]).replaceAll('%', '\\u0025'));
  return `[All metrics](command:${METRICS_COMMAND}?${argument.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
