// Synthesises exported CDK projects one after the other in one process. The first takes seconds, because it starts the template validation; the
// others take a tenth of a second. Each line of standard input is a list of projects, and is answered with a line `[{ outdir, error, said }]`.
// It runs under tsx, which compiles the TypeScript of the projects.
const path = require('node:path');
const readline = require('node:readline');

// The tests of a project run at once, and throw. A process of their own would start the validation again.
require('node:test').test = (_name, body) => body();

function synthesise({ folder, context, out = 'cdk.out', entry = 'bin/app.ts', allowsDeprecated = false }) {
  const outdir = path.join(folder, out);
  process.env.JSII_DEPRECATED = allowsDeprecated ? 'quiet' : 'fail';
  process.env.CDK_OUTDIR = outdir;
  process.env.CDK_CONTEXT_JSON = JSON.stringify(context);
  const said = [];
  const write = process.stderr.write;
  process.stderr.write = (text) => said.push(String(text)) > 0;
  let error = null;
  try {
    require(path.join(folder, entry));
  } catch (thrown) {
    error = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
  } finally {
    process.stderr.write = write;
    // Each app waits for the end of the process, and so would stay in memory.
    process.removeAllListeners('beforeExit');
    // A later project in the same folder is another one.
    for (const file of Object.keys(require.cache)) if (file.startsWith(folder + path.sep)) delete require.cache[file];
  }
  const text = said.join('');
  return { outdir, error: error ?? /^(?:ERROR|FATAL)\b.*/m.exec(text)?.[0] ?? null, said: text };
}

const lines = readline.createInterface({ input: process.stdin });
lines.on('line', (line) => process.stdout.write(`${JSON.stringify(JSON.parse(line).map(synthesise))}\n`));
lines.on('close', () => process.exit(0));
