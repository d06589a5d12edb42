import { parentPort, workerData } from 'node:worker_threads';
import { proposeImport, type ImportRequest } from '../../../platform/files/import-design.js';
import { withFirstFindings } from '../../../platform/files/import-findings.js';

async function answer(request: ImportRequest): Promise<void> {
  const proposal = proposeImport(request);
  const isNew = !('error' in proposal) && request.existing === undefined;
  parentPort?.postMessage(isNew ? await withFirstFindings(proposal, request.folder, request.design) : proposal);
}

void answer(workerData as ImportRequest);
