import { memoiseByObject } from '../../../src/base/index.js';
import { reconcile, type Exported } from '../../../src/features/export/index.js';

/** The manifest that an export writes into an empty folder. */
export const manifestOf = memoiseByObject(({ files, kept }: Exported) => reconcile(files, null, new Map(), { kept }).manifest.text);
