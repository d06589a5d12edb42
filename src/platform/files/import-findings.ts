import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { firstFindings, summaryWith } from '../../api/first-findings.js';
import type { ImportProposal } from '../../api/import.js';
import { reproductionLines, type Reproduction } from '../../api/reproduction.js';
import type { FirstFinding } from '../../features/checks/first-findings.js';
import { configurationOf } from '../../features/checks/index.js';
import { diskWithin } from './design-disk.js';

export interface CheckedProposal extends ImportProposal {
  readonly findings?: readonly FirstFinding[];
  readonly reproduction?: readonly Reproduction[];
}

/** Checks a new design with the configuration of its folder. */
export async function withFirstFindings(proposal: ImportProposal, folder: string, design: string): Promise<CheckedProposal> {
  const uri = pathToFileURL(path.resolve(folder, design)).href;
  const { findings, reproduction } = await firstFindings(
    uri,
    proposal.text,
    await configurationOf(uri, diskWithin([folder], { error: 'is outside of the folder of the import' }).configuration),
    proposal.imported.traced.flows,
  );
  return {
    ...proposal,
    findings: findings.map((each) => ({ ...each, file: design })),
    reproduction,
    summary: [...summaryWith(findings, proposal, design), ...reproductionLines(reproduction)],
  };
}
