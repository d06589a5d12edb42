import type { Hidden } from '../graph/hidden.js';
import type { FlowDetail, Row } from './flow.js';

/** Removes the calculated numbers or the verdict from a sequence. The shares of choices stay, because the design states them. */
export function sequenceWithHidden(detail: FlowDetail, { metrics, findings }: Hidden): FlowDetail {
  const shown = findings ? { ...detail, summary: { ...detail.summary, verdict: null } } : detail;
  if (!metrics) return shown;
  const rows = detail.rows.map((row): Row => {
    if (row.row === 'reply') return { ...row, isHidden: true };
    return row.row === 'open' && (row.block === 'on miss' || row.block === 'on failure') ? { ...row, text: '' } : row;
  });
  return { ...shown, rows, hidesMetrics: true };
}
