// `npm run lint:imports`: the rules of .config/dependency-cruiser.cjs, and no cycles.
import { cruise, format } from 'dependency-cruiser';
import configuration from '../../dependency-cruiser.cjs';

/** Finds the cycles in one walk. The rule `circular` of dependency-cruiser walks the graph again for each import. */
function cyclesOf(modules) {
  const unvisited = new Map(modules.map(({ source, dependencies }) => [source, dependencies]));
  const visit = (file, importers) => {
    if (importers.includes(file)) return [[...importers.slice(importers.indexOf(file)), file]];
    const dependencies = unvisited.get(file) ?? [];
    unvisited.delete(file);
    return dependencies.flatMap(({ resolved }) => visit(resolved, [...importers, file]));
  };
  return modules.flatMap(({ source }) => visit(source, []));
}

const { forbidden, options } = configuration;
// Without the alias, each import is first looked up as JavaScript. The configuration file has no such option.
const resolution = { extensionAlias: { '.js': ['.ts', '.tsx', '.js'] } };
const { output: graph } = await cruise(['src', 'language'], { ...options, validate: true, ruleSet: { forbidden } }, resolution);
// dependency-cruiser skips all TypeScript without a message when it cannot start the compiler.
if (!graph.modules.some(({ source }) => source.endsWith('.ts'))) throw new Error('dependency-cruiser has read no TypeScript file.');
const { output, exitCode } = await format(graph, { outputType: 'err-long' });
const cycles = cyclesOf(graph.modules);
console.log(output);
for (const cycle of cycles) console.error(`error no-cycles: ${cycle.join(' → ')}`);
process.exitCode = exitCode > 0 || cycles.length > 0 ? 1 : 0;
