// The modules of the checkout, and what each of them imports when it runs.
import { build } from 'esbuild';
import { filesBelow } from '../../fresh.mjs';
import { root, Stop } from '../../say.mjs';
import { pathFromRoot } from '../test-files.mjs';

const MODULE = /(?<!\.d)\.(?:tsx?|mjs)$/;

/** Maps each module to the files that it imports. Imports of types are left out: the type check covers them. */
export async function readImportGraph() {
  const modules = filesBelow(['src', 'language', 'test', '.config'], { skip: ['node_modules', 'fixtures'] });
  const contents = modules.filter((file) => MODULE.test(file)).map((file) => `import ${JSON.stringify(`./${pathFromRoot(file)}`)};`);
  const { metafile } = await build({
    stdin: { contents: contents.join('\n'), resolveDir: root },
    absWorkingDir: root,
    outdir: 'out',
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    loader: { '.svg': 'empty', '.css': 'empty' },
    logLevel: 'silent',
  }).catch((error) => {
    throw new Stop(`The imports cannot be read. ${error.message}`);
  });
  const inputs = Object.entries(metafile.inputs).filter(([file]) => file !== '<stdin>');
  return new Map(inputs.map(([file, { imports }]) => [file, imports.filter(({ external }) => !external).map(({ path }) => path)]));
}

/** Some modules, and all that import one of them, directly or through others. */
export function withImporters(graph, modules) {
  const edges = [...graph].flatMap(([importer, imports]) => imports.map((imported) => ({ importer, imported })));
  const byImported = Map.groupBy(edges, ({ imported }) => imported);
  const reached = new Set(modules);
  for (const file of reached) for (const { importer } of byImported.get(file) ?? []) reached.add(importer);
  return reached;
}
