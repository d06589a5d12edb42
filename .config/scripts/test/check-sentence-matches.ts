// A part of `npm run law`: no code decides by reading a sentence.
import { fileURLToPath } from 'node:url';
import { sentenceMatchesInProject } from './sentence-matches.js';

const found = sentenceMatchesInProject(fileURLToPath(new URL('../../..', import.meta.url)));
if (found.length > 0) {
  console.error(
    `This code decides by reading a sentence. Add a typed field where the fact arises. List a text of another tool in sentence-matches.ts.\n${found.join('\n')}`,
  );
  process.exitCode = 1;
}
