import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { run } from '../../../src/hosts/cli/program.js';

export interface Outcome {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
  readonly json: unknown;
}

/** A folder with the given files, and a function that runs the command line in it, in this process. `budget` limits the events of each verb. */
export function workspace(files: Readonly<Record<string, string | Uint8Array>> = {}, budget?: number) {
  const cwd = realpathSync(mkdtempSync(path.join(tmpdir(), 'spandrel-cli-')));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    writeFileSync(path.join(cwd, name), text);
  }
  return { cwd, spandrel: spandrelIn(cwd, budget) };
}

/** A function that runs the command line in a folder, in this process. */
export function spandrelIn(cwd: string, budget?: number) {
  return async (args: string | readonly string[], stdin: string | Uint8Array = ''): Promise<Outcome> => {
    let out = '';
    let err = '';
    const exit = await run(typeof args !== 'string' ? [...args] : args === '' ? [] : args.split(' '), {
      cwd,
      budget,
      env: {},
      terminal: { out: false, err: false },
      columns: 100,
      manual: 'file:///manual/',
      out: (text) => (out += text),
      err: (text) => (err += text),
      stdin: () => Promise.resolve(typeof stdin === 'string' ? new TextEncoder().encode(stdin) : stdin),
      onInterrupt: () => () => undefined,
    });
    return {
      exit,
      out,
      err,
      get json(): unknown {
        return JSON.parse(out) as unknown;
      },
    };
  };
}
