import { createArchServices, loadArchitecture } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import type { Architecture } from '../../../src/model/index.js';
import { exampleText } from '../../support/examples.js';

const services = createArchServices({ library: LIBRARY });

/** Parses a design. Throws if the text has an error, so that no test passes with part of a design. */
export async function design(text: string, name = 'design.arch'): Promise<Architecture> {
  const { architecture, findings } = await loadArchitecture(services, { uri: `file:///designs/${name}`, text });
  if (!architecture) throw new Error(findings.map(({ message, source }) => `${source.start.line + 1}: ${message}`).join('\n'));
  return architecture;
}

export function example(name: string): Promise<Architecture> {
  return design(exampleText(name), name);
}
