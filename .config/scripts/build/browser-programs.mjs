// Parts of the build that let programs for browsers share the split modules of the programs for Node.
import path from 'node:path';
import { root } from '../say.mjs';

/** Resolves the entries that packages do not export for Node. */
export const browserEntries = {
  name: 'browser-entries',
  setup: (build) => {
    // The build of `yaml` for browsers is the same parser without `process` and `Buffer`.
    build.onResolve({ filter: /^yaml$/ }, () => ({ path: path.join(root, 'node_modules/yaml/browser/index.js') }));
    // The build of Papa Parse for browsers lacks only the streams of Node.
    build.onResolve({ filter: /^papaparse$/ }, () => ({ path: path.join(root, 'node_modules/papaparse/papaparse.min.js') }));
    build.onResolve({ filter: /^vscode-[a-z-]+\/browser$/ }, async ({ path: id, kind, resolveDir }) => {
      const common = await build.resolve(path.posix.dirname(id), { kind, resolveDir });
      return { path: path.join(common.path, '..', '..', 'browser', 'main.js'), errors: common.errors };
    });
  },
};

/** An error of esbuild for each import of a Node module that one of the entries reaches, with the chain of imports. */
export function nodeImports({ inputs }, entries) {
  const importers = new Map(entries.map((entry) => [entry, null]));
  const chainOf = (file) => (file === null ? [] : [...chainOf(importers.get(file)), file]);
  const errors = [];
  // The loop also visits the files that it adds.
  for (const file of importers.keys()) {
    for (const { path: id, external, original } of inputs[file].imports) {
      // esbuild lists an import of types as external, without removing its relative path.
      if (id === 'vscode' || id === '<runtime>' || (external && id.startsWith('.'))) continue;
      if (external || id.startsWith('lazy:'))
        errors.push({ text: `A program for browsers imports ${original ?? id}: ${chainOf(file).join(' > ')}` });
      else if (!importers.has(id)) importers.set(id, file);
    }
  }
  return errors;
}
