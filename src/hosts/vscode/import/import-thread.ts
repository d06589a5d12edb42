import { parentPort, workerData } from 'node:worker_threads';
import { proposeImport, type ImportRequest } from '../../../platform/files/import-design.js';

parentPort?.postMessage(proposeImport(workerData as ImportRequest));
