// Stores the folders that a release exports for library.arch and portal.arch.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { exportWithRelease } from '../released-program.mjs';

/** A record is never replaced. */
function record(cli, source, targets, output) {
  if (existsSync(output)) return;
  const cwd = mkdtempSync(path.join(tmpdir(), 'spandrel-'));
  const read = (...parts) => readFileSync(path.join(cwd, ...parts), 'utf8');
  const design = readFileSync(path.join(import.meta.dirname, source), 'utf8');
  writeFileSync(path.join(cwd, source), design);
  const exported = (target) => {
    exportWithRelease(cli, cwd, target, source, target);
    const paths = ['.spandrel.json', ...JSON.parse(read(target, '.spandrel.json')).files.map((file) => file.path)];
    return Object.fromEntries(paths.map((file) => [file, read(target, file)]));
  };
  const folders = Object.fromEntries(targets.map((target) => [target, exported(target)]));
  writeFileSync(output, brotliCompressSync(JSON.stringify({ design, ...folders })));
  rmSync(cwd, { recursive: true });
}

export function recordFolders(cli, release) {
  const name = `${release}.json.br`;
  record(cli, 'library.arch', ['terraform', 'cdk'], path.join(import.meta.dirname, name));
  record(cli, 'portal.arch', ['terraform', 'cdk', 'compose', 'kubernetes'], path.join(import.meta.dirname, 'portal', name));
}
