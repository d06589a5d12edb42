/** A module of the build loads another one only in this form. */
const REQUIRE = /\brequire\("(\.[\w./-]+\.cjs)"\)/g;

/**
 * Joins a CommonJS entry of dist/ and the modules that it reaches into one classic script, for a browser. `read` gets paths relative to dist/. The
 * script is an expression whose value is the exports of the entry. Packages such as `vscode` come from a `require` around it.
 */
export async function linkScript(entry: string, read: (path: string) => string | PromiseLike<string>): Promise<string> {
  const modules = new Map<string, string>();
  const add = async (path: string): Promise<void> => {
    if (modules.has(path)) return;
    modules.set(path, '');
    const required: string[] = [];
    const text = (await read(path)).replace(REQUIRE, (_, id: string) => {
      required.push(resolved(path, id));
      return `__load("${resolved(path, id)}")`;
    });
    modules.set(path, text);
    await Promise.all(required.map(add));
  };
  await add(entry);
  // The order does not depend on the time that each read takes.
  const table = [...modules.keys()].sort().map((path) => `"${path}":function(exports,module,__load){${modules.get(path) ?? ''}\n}`);
  const load = 'function load(p){var m=loaded[p];if(!m){m=loaded[p]={exports:{}};table[p](m.exports,m,load)}return m.exports}';
  return `(function(table){var loaded={};${load}return load("${entry}")})({${table.join(',\n')}})`;
}

function resolved(from: string, id: string): string {
  const parts = from.split('/').slice(0, -1);
  for (const part of id.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}
