#!/usr/bin/env node
// Bundles the program into dist/. `--watch` rebuilds after every change of a source.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { browserEntries, nodeImports } from './browser-programs.mjs';
import { writeNotices } from './notices.mjs';
import { plainChunks, withPlainLinks } from './plain-links.mjs';
import { stageIndexes } from './stage-indexes.mjs';
import { checkNode, ensureGenerated, filesBelow, fingerprint } from '../fresh.mjs';
import { NODE_TARGET } from './node-target.mjs';
import { main, root, say, seconds, Stop } from '../say.mjs';

const common = {
  bundle: true,
  minify: true,
  legalComments: 'none',
  logLevel: 'silent',
  metafile: true,
  absWorkingDir: root,
  loader: { '.svg': 'text' },
};
const node = { ...common, platform: 'node', target: NODE_TARGET };
// Modules locate other files of dist/ through import.meta.url, which CommonJS does not have.
const cjs = {
  ...node,
  format: 'cjs',
  define: { 'import.meta.url': '__moduleUrl' },
  banner: { js: 'const __moduleUrl=require("node:url").pathToFileURL(__filename).href;' },
};
/** Delays the loading of Node modules that most commands import but never use. */
const lazyBuiltins = {
  name: 'lazy-builtins',
  setup: (build) => {
    build.onResolve({ filter: /^node:(?:child_process|crypto|worker_threads)$/ }, ({ path: id, kind }) =>
      // In a split bundle, `import()` of the module below has only a default export.
      kind === 'dynamic-import'
        ? { errors: [{ text: `Import ${id} with a statement. It is loaded at its first use.` }] }
        : { path: id, namespace: 'lazy' },
    );
    // The getters give esbuild the names of the exports. `require` without the prefix is resolved by Node at run time.
    build.onLoad({ filter: /./, namespace: 'lazy' }, async ({ path: id }) => {
      const names = Object.keys(await import(id)).filter((name) => name !== 'default');
      const getters = names.map((name) => `get ${name}() { return require('${id.slice('node:'.length)}').${name}; }`);
      return { contents: `module.exports = { ${getters.join(', ')} };` };
    });
  },
};
/** Delays the loading of `fast-wrap-ansi` until a line is too long. Its `Intl.Segmenter` takes 20 ms to start. */
const lazyWrapping = {
  name: 'lazy-wrapping',
  setup: (build) => {
    build.onResolve({ filter: /^fast-wrap-ansi$/ }, ({ path: id, namespace }) =>
      namespace === 'wrapping' ? null : { path: id, namespace: 'wrapping' },
    );
    build.onLoad({ filter: /./, namespace: 'wrapping' }, ({ path: id }) => ({
      contents: `export const wrapAnsi = (...given) => require('${id}').wrapAnsi(...given);`,
      resolveDir: root,
    }));
  },
};
/**
 * Langium imports five names from the language server protocol, which loads all message types of the protocol. The command line gets these
 * names from the modules that define them.
 */
const protocolNames = {
  name: 'protocol-names',
  setup: (build) => {
    build.onResolve({ filter: /^vscode-languageserver-protocol$/ }, ({ path: id, importer }) =>
      /[\\/]langium[\\/]lib[\\/](?:utils|workspace)[\\/]/.test(importer) ? { path: id, namespace: 'protocol' } : null,
    );
    build.onLoad({ filter: /./, namespace: 'protocol' }, async ({ path: id }) => {
      const { default: protocol } = await import(id);
      return {
        contents: `export { CancellationToken, CancellationTokenSource } from './cancellation.js';
          export { Emitter } from './events.js';
          export { ResponseError } from './messages.js';
          export const LSPErrorCodes = ${JSON.stringify(protocol.LSPErrorCodes)};`,
        resolveDir: path.join(root, 'node_modules/vscode-jsonrpc/lib/common'),
      };
    });
  },
};
const script = { ...cjs, banner: { js: `#!/usr/bin/env node\n${cjs.banner.js}` } };
/**
 * Omits the modules of src/ whose exports a bundle does not use. Otherwise esbuild includes every module that an index exports, and its
 * imports, for the calls at their top level, such as the definitions of all kinds.
 */
const usedModulesOnly = {
  name: 'used-modules-only',
  setup: (build) => {
    build.onResolve({ filter: /^\..*\.js$/ }, ({ path: id, resolveDir }) => {
      const file = path.join(resolveDir, id.replace(/js$/, 'ts'));
      return file.startsWith(path.join(root, 'src')) && fs.existsSync(file) ? { path: file, sideEffects: false } : null;
    });
  },
};
export const browser = { ...common, platform: 'browser', target: 'es2022', format: 'iife', plugins: [stageIndexes, usedModulesOnly] };

/** The processes of a rehearsal share no module with the other programs, whose bundle would split into more parts. */
export const rehearsal = { ...cjs, external: ['pg-native'], plugins: [stageIndexes, usedModulesOnly] };

const library = { ...browser, format: 'esm', splitting: true, outExtension: { '.js': '.mjs' } };

/** The extension, the language server, the MCP server, the markdown-it plugin and the threads, by their name in dist/. */
const PROGRAMS = {
  extension: 'src/hosts/vscode/desktop-loader.ts',
  server: 'src/hosts/language-server/main.ts',
  mcp: 'src/hosts/mcp/main.ts',
  'import-thread': 'src/hosts/vscode/import/import-thread.ts',
  'calibrate-thread': 'src/hosts/vscode/calibrate/calibrate-thread.ts',
  'rehearsal-thread': 'src/hosts/vscode/rehearsal/rehearsal-thread.ts',
  'simulation-thread': 'src/hosts/language-server/simulation/simulation-thread.ts',
  'confirmation-thread': 'src/hosts/language-server/confirmation/confirmation-thread.ts',
  'design-thread': 'src/hosts/language-server/designs/design-thread.ts',
  'optimize-thread': 'src/hosts/language-server/optimize/optimize-thread.ts',
  'markdown-thread': 'src/hosts/language-server/markdown/markdown-thread.ts',
  'mcp-thread': 'src/hosts/mcp/thread.ts',
  // The command line links this one into an interactive page.
  'modules/elk-worker': 'src/ui/panels/layout/elk-worker.ts',
  'markdown-it/index': 'src/hosts/markdown-it/index.ts',
  'markdown-it/thread': 'src/hosts/markdown-it/thread.ts',
};
/** The programs for browsers. They share the modules of the others, and `linkScript` makes one script of each. */
const BROWSER_PROGRAMS = {
  'browser-extension': 'src/hosts/vscode/browser.ts',
  'browser-server': 'src/hosts/language-server/browser-main.ts',
  'browser-markdown': 'src/hosts/language-server/browser/browser-markdown.ts',
};
/** The modules of src/hosts/cli that the script of the command line loads. */
const COMMAND_MODULES = ['command', 'simulation-thread'];
/** Options that convert a part of a split bundle. esbuild can only split ES modules. */
const TO_COMMON_JS = {
  format: 'cjs',
  minify: true,
  platform: 'node',
  target: NODE_TARGET,
  supported: { 'dynamic-import': false },
  define: cjs.define,
};

/** The bundles with their entry points, outputs and options. */
const BUNDLES = [
  { in: 'src/hosts/cli/main.ts', out: 'dist/cli.js', options: script, build: buildPrograms },
  { in: 'src/hosts/library/index.ts', out: 'dist/library/index.mjs', options: library, build: buildLibrary },
  { in: 'src/hosts/local-run/rehearsal/main.ts', out: 'dist/rehearsal-runner.cjs', options: rehearsal },
  { in: 'src/features/export/programs/stand-in/program/rehearsal/main.ts', out: 'dist/rehearsal-stand-in.cjs', options: rehearsal },
  { in: 'src/hosts/vscode/browser-loader.ts', out: 'dist/browser.cjs', options: { ...browser, format: 'cjs', external: ['vscode'] } },
  { in: 'src/ui/workbench/webview/main.tsx', out: 'dist/webview/workbench.js', options: browser },
  { in: 'src/ui/panels/panel.tsx', out: 'dist/webview/panel.js', options: browser },
  { in: 'src/ui/panels/results/results.tsx', out: 'dist/webview/results.js', options: browser },
  { in: 'src/ui/panels/cheapest/cheapest.tsx', out: 'dist/webview/cheapest.js', options: browser },
  { in: 'src/ui/panels/options/options.tsx', out: 'dist/webview/options.js', options: browser },
  { in: 'src/ui/shared-page/main.ts', out: 'dist/webview/page.js', options: browser },
  { in: 'src/ui/panels/layout/elk-worker.ts', out: 'dist/webview/elk-worker.js', options: browser },
];

const INPUTS = [
  'src',
  'language',
  'media',
  'examples',
  'langium-config.json',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  '.config',
];
const stampFile = path.join(root, 'dist', '.inputs');
const inputs = () => fingerprint(filesBelow(INPUTS));

/** True when a source changed since dist/ was built. */
export function needsBuild() {
  if (BUNDLES.some((bundle) => !fs.existsSync(path.join(root, bundle.out)))) return true;
  return !fs.existsSync(stampFile) || fs.readFileSync(stampFile, 'utf8') !== inputs();
}

/** Converts a part of a split bundle to CommonJS in ASCII. src/hosts/cli/modules.ts reads only ASCII, and passes the address of the module. */
async function toCommonJs(esbuild, text) {
  const { code } = await esbuild.transform(text, TO_COMMON_JS);
  // The texts of exported programs have `import.meta.url` too, and their module must load in a browser.
  const address = code.includes('__moduleUrl') ? 'var __moduleUrl=__moduleUrl??require("node:url").pathToFileURL(__filename).href;' : '';
  return toAscii(`"use strict";${address}\n${code}`);
}

/** Escapes the characters that esbuild leaves in regular expressions. A single one can make V8 store a script in two bytes for each character. */
export function toAscii(code) {
  return code.replace(/[\u0080-\uffff]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/**
 * Builds the extension, the servers, the threads and the command line. Their code is in dist/modules, so that a package contains it once, and each verb
 * loads only what it needs. The names there contain a hash of the content, because src/hosts/cli/modules.ts caches V8's compiled code by name.
 */
async function buildPrograms(esbuild, { in: entry, out, options }) {
  const parts = await esbuild.build({
    ...node,
    entryPoints: {
      ...PROGRAMS,
      ...BROWSER_PROGRAMS,
      ...Object.fromEntries(COMMAND_MODULES.map((name) => [`modules/${name}`, `src/hosts/cli/${name}.ts`])),
    },
    format: 'esm',
    splitting: true,
    outdir: 'dist',
    outExtension: { '.js': '.cjs' },
    // Stored runs are valid for one build.
    define: { SPANDREL_BUILD: JSON.stringify(inputs()) },
    chunkNames: 'modules/[name]-[hash]',
    // The PNG rasteriser is a platform-specific binary, loaded only when it is needed.
    external: ['@resvg/resvg-js', 'vscode'],
    plugins: [stageIndexes, lazyBuiltins, lazyWrapping, protocolNames, browserEntries],
    write: false,
  });
  const errors = nodeImports(parts.metafile, Object.values(BROWSER_PROGRAMS));
  if (errors.length > 0) throw Object.assign(new Error('A program for browsers needs Node.'), { errors });
  const folder = path.join(root, 'dist', 'modules');
  fs.rmSync(folder, { recursive: true, force: true });
  fs.mkdirSync(folder, { recursive: true });
  fs.cpSync(path.join(root, 'src/hosts/markdown-it/api.ts'), path.join(root, 'dist/markdown-it/index.d.cts'));
  const hashed = new Map();
  const plain = plainChunks(parts.metafile);
  const write = async ({ path: file, text: split }) => {
    const text = withPlainLinks(split, file, plain);
    const name = COMMAND_MODULES.find((each) => file === path.join(folder, `${each}.cjs`));
    if (name) hashed.set(`./${name}.js`, `${name}-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.cjs`);
    fs.writeFileSync(name ? path.join(folder, hashed.get(`./${name}.js`)) : file, await toCommonJs(esbuild, text));
  };
  await Promise.all(parts.outputFiles.map(write));
  const cached = {
    name: 'cached',
    setup: (build) => {
      build.onResolve({ filter: /^\.\// }, ({ path: id }) => (hashed.has(id) ? { path: id, namespace: 'cached' } : null));
      build.onLoad({ filter: /./, namespace: 'cached' }, ({ path: id }) => ({
        contents: `import { loadCached } from './modules.js';
          const exported = loadCached(new URL('./modules/${hashed.get(id)}', import.meta.url));
          export const { command, serveSimulations } = exported;`,
        resolveDir: path.join(root, 'src/hosts/cli'),
      }));
    },
  };
  const start = await esbuild.build({ ...options, entryPoints: [entry], outfile: out, plugins: [cached, lazyBuiltins] });
  // With this file, Node loads the CommonJS script without its ES module loader.
  fs.writeFileSync(path.join(root, 'dist', 'package.json'), '{ "type": "commonjs" }\n');
  fs.chmodSync(path.join(root, out), 0o755);
  return { warnings: [...parts.warnings, ...start.warnings], metafile: parts.metafile };
}

/** The library for programs on Node and in browsers, with its types. `draw` loads the layout engine from a file of its own. */
async function buildLibrary(esbuild, { in: entry, out, options }) {
  const folder = path.join(root, path.dirname(out));
  fs.rmSync(folder, { recursive: true, force: true });
  const result = await esbuild.build({ ...options, entryPoints: [entry], outdir: path.dirname(out), entryNames: '[name]' });
  fs.copyFileSync(path.join(root, 'src/hosts/library/api.ts'), path.join(root, out.replace('.mjs', '.d.mts')));
  return result;
}

/** Builds bundles with the same options in one run, which parses each module once. Each bundle still has all its code. */
function buildFiles(esbuild, ...bundles) {
  const [{ out: first, options }] = bundles;
  const extension = path.extname(first);
  const entryPoints = bundles.map(({ in: entry, out }) => ({ in: entry, out: out.slice(0, -extension.length) }));
  return esbuild.build({ ...options, entryPoints, outdir: '.', outExtension: { '.js': extension } });
}

const size = (file) => `${(fs.statSync(path.join(root, file)).size / 1024).toFixed(0)} KB`;

async function build() {
  // esbuild is a Go program, and then collects garbage less often.
  process.env.GOGC ??= '200';
  const esbuild = await import('esbuild');
  const since = Date.now();
  const before = inputs();
  fs.rmSync(stampFile, { force: true });
  const missing = BUNDLES.filter((bundle) => !fs.existsSync(path.join(root, bundle.in)));
  const problems = [];
  const metafiles = [];
  const groups = Map.groupBy(
    BUNDLES.filter((bundle) => !missing.includes(bundle)),
    ({ options }) => options,
  );
  await Promise.all(
    [...groups.values()].map(async (bundles) => {
      const outs = bundles.map(({ out }) => out);
      try {
        const { warnings, metafile } = await (bundles[0].build ?? buildFiles)(esbuild, ...bundles);
        metafiles.push(metafile);
        if (warnings.length > 0) problems.push(...(await esbuild.formatMessages(warnings, { kind: 'warning' })));
        for (const out of outs) say(`  ${out}  ${size(out)}`);
      } catch (error) {
        if (!Array.isArray(error.errors)) throw error;
        problems.push(`Not built: ${outs.join(', ')}\n`, ...(await esbuild.formatMessages(error.errors, { kind: 'error' })));
      }
    }),
  );
  problems.push(...missing.map((bundle) => `${bundle.out} was not built: its entry ${bundle.in} does not exist.`));
  if (problems.length > 0) throw new Stop(problems.join('\n'));
  writeNotices(metafiles);
  fs.writeFileSync(stampFile, before);
  say(`Built dist/ in ${seconds(since)}.`);
}

/** Builds after every change until Ctrl-C. Errors in the sources are printed, and watching continues. */
async function watch() {
  let timer;
  let queue = Promise.resolve();
  const again = () => {
    queue = queue.then(async () => {
      try {
        await ensureGenerated();
        if (needsBuild()) await build();
      } catch (error) {
        if (!(error instanceof Stop)) throw error;
        console.error(error.message);
      }
    });
  };
  for (const folder of ['src', 'language']) {
    fs.watch(path.join(root, folder), { recursive: true }, (_event, file) => {
      if (file?.split(path.sep).includes('generated')) return;
      clearTimeout(timer);
      timer = setTimeout(again, 100);
    });
  }
  again();
  say('Watching src/ and language/; Ctrl-C ends it.');
  await new Promise(() => undefined);
}

if (process.argv[1] && fs.realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  await main(async () => {
    checkNode('build');
    if (process.argv.includes('--watch')) return watch();
    await ensureGenerated();
    return build();
  });
}
