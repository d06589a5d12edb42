// The interfaces that other programs rely on: verbs, options, exit codes, JSON fields and MCP tools. The same functions read them from a
// release and from today's program.
import { readFileSync } from 'node:fs';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';

export const SURFACE_FILE = new URL('surface.json', import.meta.url);

/** The interfaces of the last release. They contain those of all earlier ones. */
export function releasedSurface() {
  return JSON.parse(readFileSync(SURFACE_FILE, 'utf8'));
}

/** The exports of the recorded project, each in the folder of its name. */
export const EXPORT_TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes', 'monitoring', 'k6', 'mermaid', 'd2', 'structurizr'];

/** The verbs in the help text of the program. */
export function verbsOf(help) {
  return [...help.matchAll(/^ {2}([a-z]+)/gm)].map(([, verb]) => verb).filter((verb) => verb !== 'help');
}

/** The exit codes in the help text of a verb. */
export function exitCodesOf(help) {
  const [, list = ''] = help.split(/^Exit codes:$/m);
  return [...list.matchAll(/^ {2}(\d+) /gm)].map(([, code]) => Number(code));
}

/** The options of a verb by their long names, each with its short form, its value and its choices, from its help text. */
export function optionsOf(help) {
  const [, list = ''] = help.split(/^Options:$/m);
  const options = {};
  for (const entry of list.split(/\n(?= {2}-)/)) {
    const [, short = null, name, value = null] = /^\s*(?:(-\w), )?(--[\w-]+)(?: ([<[][\w.-]+[>\]]))?/.exec(entry) ?? [];
    if (name === undefined) continue;
    const text = entry.replace(/\s+/g, ' ');
    const choices = /\(choices: ([^)]*?)(?:, default: [^)]*)?\)/.exec(text)?.[1] ?? '';
    options[name] = { short, value: value !== null, choices: [...choices.matchAll(/"([^"]*)"/g)].map(([, choice]) => choice) };
  }
  return options;
}

/** Objects whose keys are names that people chose. */
const BY_NAME = new Set(['components', 'flows', 'locations', 'series']);

/**
 * The fields of a JSON value by their paths, each with the types that it has. Members of a list share a path, and so do things by name:
 * `components.*.metrics.p99.unit`.
 */
export function fieldsOf(value) {
  const fields = new Map();
  const visit = (each, path, byName) => {
    const type = each === null ? 'null' : Array.isArray(each) ? 'array' : typeof each;
    if (path !== '') fields.set(path, (fields.get(path) ?? new Set()).add(type));
    if (type === 'array') for (const item of each) visit(item, `${path}[]`, false);
    else if (type === 'object')
      for (const [key, member] of Object.entries(each)) {
        const name = byName ? '*' : key;
        // A location holds the metrics of each flow: names below names.
        visit(member, path === '' ? name : `${path}.${name}`, BY_NAME.has(key) || (byName && path.endsWith('locations')));
      }
  };
  visit(value, '', false);
  return Object.fromEntries([...fields].sort(([a], [b]) => (a < b ? -1 : 1)).map(([path, types]) => [path, [...types].sort().join('|')]));
}

/** The fields of several values. The first value that has a field gives its types. */
export function fieldsOfAll(values) {
  const fields = Object.assign({}, ...values.map(fieldsOf).toReversed());
  return Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The fields of a JSON Schema by their paths, each with its types, its allowed values, its range, and whether it is required. */
function schemaFields(schema, path = '', required = true) {
  const forms = formsOf(schema);
  const field = {
    types: [...new Set(forms.flatMap(({ type }) => type ?? []))].sort(),
    required,
    values: schema.enum,
    minimum: schema.minimum,
    maximum: schema.maximum,
  };
  const members = forms.flatMap((form) => [
    ...(form.items ? [schemaFields(form.items, `${path}[]`)] : []),
    ...Object.entries(form.properties ?? {}).map(([name, member]) =>
      schemaFields(member, path === '' ? name : `${path}.${name}`, form.required?.includes(name) ?? false),
    ),
  ]);
  return Object.assign(path === '' ? {} : { [path]: field }, ...members);
}

function formsOf(schema) {
  return schema.anyOf?.flatMap(formsOf) ?? [schema];
}

/** The tools and resources that `spandrel mcp` lists. `program` has the arguments of Node that start the command. */
export async function mcpSurface(program, cwd) {
  const patient = { timeout: 600_000 };
  const client = new Client({ name: 'compatibility', version: '1.0.0' });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [...program, 'mcp'], cwd, env: process.env }), patient);
  try {
    const { tools } = await client.listTools(undefined, patient);
    const { resources } = await client.listResources(undefined, patient);
    const { resourceTemplates } = await client.listResourceTemplates(undefined, patient);
    return {
      tools: Object.fromEntries(
        tools.map(({ name, inputSchema, outputSchema }) => [
          name,
          { input: schemaFields(inputSchema), output: schemaFields(outputSchema) },
        ]),
      ),
      resources: [...resources.map(({ uri }) => uri), ...resourceTemplates.map(({ uriTemplate }) => uriTemplate)].sort(),
    };
  } finally {
    await client.close();
  }
}

/** The fields that each function of the library returns, when it is called with every option. */
export async function librarySurface({ load, check, solve, simulate, draw, verdicts, explain, suggest }) {
  const text = `import "store.arch"
users u { rate: 5/s }  app_server a
flow f { u -> a -> d }
expect p99(f) < 1s
scenario s { at 1s: fail a for 1s }
view v { include: [a] }
`;
  const design = await load(text, { name: 'shop.arch', files: { 'store.arch': 'sql_database d\n' } });
  const overloadedWith = (facts) =>
    load(
      `let n = 2  users u { rate: 5/s }  app_server a { replicas: n  ${facts}  time: 10ms }  u -> a  expect utilisation(a) < 70%  environment e { u { rate: 90/s } }`,
      { environment: 'e', set: { n: '1' } },
    );
  // A failure on guessed processors has conditions, and only one on stated processors has a fix.
  const [overloaded, stated] = [await overloadedWith(''), await overloadedWith('cores: 1  wait: 0s')];
  const [asked, fixed] = [await suggest(overloaded, { seed: 1, events: 1e6 }), await suggest(stated, { seed: 1, events: 1e6 })];
  const returned = {
    verdicts: verdicts(overloaded, { simulate: 'all', seed: 1, events: 1e6 }),
    explain: explain(design, { scenario: 's', seed: 1, duration: 5, replications: 2, warmup: 0 }),
    suggest: { ...fixed, suggestions: [...asked.suggestions, ...fixed.suggestions] },
    load: { sound: design, broken: await load('app_server a { replicas: many }') },
    check: check(design),
    solve: solve(design),
    simulate: simulate(design, { scenario: 's', seed: 1, duration: 5, replications: 2 }),
    draw: { text: await draw(design, { format: 'mmd', theme: 'dark', view: 'v' }) },
  };
  return Object.fromEntries(Object.entries(returned).map(([name, value]) => [name, fieldsOf(value)]));
}

/** The inputs of a GitHub Action with their defaults. */
export function actionInputs({ inputs }) {
  return Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default ?? null]));
}
