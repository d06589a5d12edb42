import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { standInFiles, type StandInTarget } from '../../../../../src/features/export/programs/stand-in/index.js';
import type { Service } from '../../../../../src/features/export/programs/stand-in/program/service.js';
import { design } from '../../design.js';
import { noteLine } from '../../../../../src/catalogue/plan-parts/note.js';

/** The stand-ins of a design, in a target that runs all components. */
export async function exported(text: string, platform: StandInTarget['platform'] = 'containers') {
  const architecture = await design(text);
  const { files, notes } = standInFiles(architecture, { platform, prefixOf: (id) => id });
  const textOf = (name: string) => files.find((file) => file.path === `stand-in/${name}`)?.text;
  const write = (folder: string) => {
    mkdirSync(path.join(folder, 'stand-in/clients'), { recursive: true });
    for (const file of files) writeFileSync(path.join(folder, file.path), file.text);
  };
  return {
    architecture,
    files,
    notes: notes.map(noteLine),
    textOf,
    write,
    services: JSON.parse(textOf('services.json') ?? '[]') as Service[],
  };
}

/** Starts an exported stand-in on a free port. `url` is empty when it exits before it is ready. */
export function start(folder: string, variables: Record<string, string>) {
  const child = spawn(process.execPath, [path.join(folder, 'stand-in/main.js')], { env: { PORT: '0', ...variables } });
  let output = '';
  child.stderr.on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({ code, output }));
  const ready = new Promise<string>((resolve) =>
    child.stdout.on('data', (text) => {
      const port = /ready on port (\d+)\n/.exec((output += text))?.[1];
      if (port) resolve(`http://127.0.0.1:${port}`);
    }),
  );
  return { child, ended, url: Promise.race([ready, ended.then(() => '')]) };
}
