// The second part of `npm run law`: the import rules cannot see names.
import { fileURLToPath } from 'node:url';
import { cloudNamesInProject } from './cloud-names.js';

const found = cloudNamesInProject(fileURLToPath(new URL('../../..', import.meta.url)));
if (found.length > 0) {
  console.error(
    `This code must work on every cloud, and it names AWS. Ask src/catalogue/pricing/provider.ts or the record of the engine.\n${found.join('\n')}`,
  );
  process.exitCode = 1;
}
