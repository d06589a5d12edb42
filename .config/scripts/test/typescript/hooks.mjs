// Module hooks that compile TypeScript for the tests. They replace tsx, which always compiles with `keepNames`: that option calls
// `Object.defineProperty` for every closure that is created, and makes the solver and the checks much slower than in the build.
// Rolldown compiles in this process, so it needs no cache. A call of esbuild takes 15 times as long.
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

/** The equivalent of tsconfig.json. */
const OPTIONS = {
  tsconfig: false,
  typescript: { onlyRemoveTypeImports: true },
  jsx: { runtime: 'automatic', importSource: 'preact' },
  sourcemap: true,
};

/** Resolves `./name.js` to the TypeScript file of that name, if there is one. */
export function resolve(specifier, context, next) {
  const { parentURL } = context;
  if (/^\.\.?\/.*\.js$/.test(specifier) && parentURL?.startsWith('file:')) {
    for (const extension of ['.ts', '.tsx']) {
      const url = new URL(specifier.replace(/\.js$/, extension), parentURL);
      if (fs.existsSync(url)) return { url: url.href, format: 'module', shortCircuit: true };
    }
  }
  return next(specifier, context);
}

export function load(url, context, next) {
  if (!/^file:[^?]*\.tsx?(?:\?|$)/.test(url)) return next(url, context);
  const file = fileURLToPath(url);
  const { code, map, errors } = transformSync(file, fs.readFileSync(file, 'utf8'), OPTIONS);
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
  const sourceMap = JSON.stringify({ version: 3, sources: [url], names: map.names, mappings: map.mappings });
  const source = `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(sourceMap).toString('base64')}`;
  return { format: 'module', source, shortCircuit: true };
}
