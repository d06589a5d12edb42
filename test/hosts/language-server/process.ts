// Starts the language server as a separate process, from its bundles, with folders of test files.
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { build, DIST } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';

export const SHOP = readFileSync(path.join(ROOT, 'examples/shop.arch'), 'utf8');
export const QUEUE = 'users u { rate: 80/s }\napp_server a { time: exponential(10ms) }\nu -> a\nexpect utilisation(a) < 90%\n';

interface ServerBundles {
  /** The main module of the server. */
  readonly server: string;
  /** Writes files to a new folder and returns its real path. */
  readonly folder: (files: Readonly<Record<string, string>>) => string;
}

/** Builds the bundles before the first test of a file, and removes all folders after the last. */
export function serverBundles(): ServerBundles {
  const server = path.join(DIST, 'server.cjs');
  const temporary: string[] = [];
  beforeAll(build);
  afterAll(() => {
    for (const folder of temporary) rmSync(folder, { recursive: true, force: true });
  });
  return {
    server,
    folder: (files) => {
      const made = realpathSync(mkdtempSync(path.join(tmpdir(), 'spandrel-')));
      temporary.push(made);
      for (const [name, text] of Object.entries(files)) {
        mkdirSync(path.dirname(path.join(made, name)), { recursive: true });
        writeFileSync(path.join(made, name), text);
      }
      return made;
    },
  };
}
