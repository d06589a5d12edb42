import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestProject } from 'vitest/node';
import { ensureBuilt } from '../../../.config/scripts/fresh.mjs';
import { hostNode, serverMain } from '../../../.config/scripts/vscode/install.mjs';
import { ensureVsix, vsix } from '../../../.config/scripts/release/package.mjs';
import { useFreshCache } from '../../../.config/scripts/test/temporary-folder.mjs';

declare module 'vitest' {
  interface ProvidedContext {
    /** Folder with the installed extension. */
    extensionsDir: string;
  }
}

/** Creates the package and installs it for all windows, before the first test. */
export async function setup(project: TestProject): Promise<() => void> {
  useFreshCache();
  await ensureBuilt();
  await ensureVsix();
  const temporary = mkdtempSync(path.join(os.tmpdir(), 'spandrel-extensions-'));
  const extensionsDir = path.join(temporary, 'extensions');
  mkdirSync(extensionsDir);
  const folders = ['--server-data-dir', temporary, '--extensions-dir', extensionsDir];
  execFileSync(hostNode(), [serverMain, '--accept-server-license-terms', ...folders, '--install-extension', vsix], { stdio: 'pipe' });
  project.provide('extensionsDir', extensionsDir);
  return () => {
    rmSync(temporary, { recursive: true, force: true });
  };
}
