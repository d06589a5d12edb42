import { execFileSync } from 'node:child_process';
import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MAX_SIZE, readTextFile } from '../../../src/platform/files/read.js';
import { needs, POSIX } from '../../support/platform.js';

let folder: string;
const at = (name: string): string => path.join(folder, name);

beforeAll(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'read-'));
});
afterAll(() => rm(folder, { recursive: true }));

it('decodes UTF-16 and remembers the encoding of the file', async () => {
  await writeFile(at('a.arch'), Buffer.from('\ufeffusers ü\r\n', 'utf16le'));
  expect(await readTextFile(at('a.arch'))).toEqual({
    text: 'users ü\r\n',
    form: { encoding: 'utf-16le', mark: true, lineEnd: '\r\n' },
  });
});

it('reads a file of the maximum size, and names the limit for a larger one', async () => {
  await writeFile(at('largest.arch'), new Uint8Array(MAX_SIZE).fill(0x20));
  await writeFile(at('larger.arch'), new Uint8Array(MAX_SIZE + 1).fill(0x20));
  expect(await readTextFile(at('largest.arch'))).toMatchObject({ form: { encoding: 'utf-8' } });
  expect(await readTextFile(at('larger.arch'))).toEqual({ error: 'is larger than 5 MiB, the most that is read', missing: false });
});

it('gives the reason when a file cannot be read', async () => {
  await mkdir(at('folder'));
  await writeFile(at('binary'), Uint8Array.of(1, 0, 2));
  expect(await readTextFile(at('none.arch'))).toEqual({ error: 'does not exist', missing: true });
  expect(await readTextFile(at('folder'))).toEqual({ error: 'is a directory', missing: false, isDirectory: true });
  expect(await readTextFile(at('binary'))).toEqual({ error: 'is not a text file in UTF-8; save it as UTF-8', missing: false });
  expect(await readTextFile(at('binary/a.arch'))).toEqual(
    POSIX.isMet ? { error: 'is not in a directory', missing: false } : { error: 'does not exist', missing: true },
  );
});

it('does not wait for the writer of a pipe', async () => {
  needs(POSIX);
  execFileSync('mkfifo', [at('pipe.arch')]);
  expect(await readTextFile(at('pipe.arch'))).toEqual({ error: 'is not a regular file', missing: false });
});

it('reports missing permissions', async () => {
  needs(POSIX);
  await writeFile(at('closed.arch'), '');
  await chmod(at('closed.arch'), 0o000);
  await chmod(folder, 0o755);
  // The root user can read every file, so the test runs as an ordinary user.
  const isAdministrator = process.getuid?.() === 0;
  if (isAdministrator) process.seteuid?.(65_534);
  try {
    expect(await readTextFile(at('closed.arch'))).toEqual({ error: 'may not be read or written', missing: false });
  } finally {
    if (isAdministrator) process.seteuid?.(0);
  }
});
