import { compareOptions } from '../../../src/api/options/index.js';
import type { OptionsRequest } from '../../../src/api/options/request.js';
import type { Runtime } from '../../../src/api/runtime.js';
import type { OptionComparison, OptionRow } from '../../../src/features/options/comparison.js';

/** Compares texts by the names of their files. The default budget leaves out all trials. */
export async function compared(texts: Record<string, string>, request: OptionsRequest = {}, runtime: Runtime = { budget: 0 }) {
  const files = Object.entries(texts).map(([name, text]) => ({ uri: `file:///${name}.arch`, text }));
  return (await compareOptions(files, { read: () => undefined, list: () => [] }, request, runtime)).comparison;
}

export function row<Type extends OptionRow['type']>({ rows }: OptionComparison, type: Type, index = 0) {
  const found = rows.filter((each): each is Extract<OptionRow, { type: Type }> => each.type === type)[index];
  if (!found) throw new Error(`no row of the type ${type}`);
  return found;
}

export const server = (properties: string, more = '', rate = 5): string =>
  `users u { rate: ${rate}/s }\napp_server api { ${properties} }\nflow f { u -> api }\n${more}`;
