import { access, stat } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { CommandError, type Host } from '../host.js';

/** `spandrel mcp [FOLDER...]`: runs the MCP server until the client closes its input. */
export async function mcp(names: readonly string[], { cwd }: Host): Promise<undefined> {
  // Some clients start servers in the root of the disk, which is no workspace.
  const fallback = path.dirname(cwd) === cwd ? [] : [cwd];
  const folders = names.length > 0 ? names.map((name) => path.resolve(cwd, name)) : fallback;
  for (const folder of folders)
    if ((await stat(folder).catch(() => null))?.isDirectory() !== true) throw new CommandError(`${folder} is not a folder`);
  const server = new URL('../mcp.cjs', import.meta.url);
  await access(fileURLToPath(server)).catch(() => {
    throw new CommandError('dist/mcp.cjs does not exist; `npm run build` writes it');
  });
  // The server reads its folders from the arguments of the process.
  process.argv.splice(2, Infinity, ...folders);
  await import(server.href);
  return undefined;
}
