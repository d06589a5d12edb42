import { access } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { CommandError } from '../host.js';

/** Option for standard input and output. The server reads it from the arguments of the process. */
const STDIO = '--stdio';

/** `spandrel lsp`: runs the language server until the client ends it. */
export async function lsp(): Promise<undefined> {
  const server = new URL('../server.cjs', import.meta.url);
  const isBuilt = await access(fileURLToPath(server)).then(
    () => true,
    () => false,
  );
  if (!isBuilt) throw new CommandError('dist/server.cjs does not exist; `npm run build` writes it');
  if (!process.argv.includes(STDIO)) process.argv.push(STDIO);
  await import(server.href);
  return undefined;
}
