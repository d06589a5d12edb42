// Stores the folders that a release exports for library.arch: node record.mjs CLI NAME
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliCompressSync } from 'node:zlib';

const [cli, name] = process.argv.slice(2);
if (!cli || !name) throw new Error('usage: node record.mjs CLI NAME');
const cwd = mkdtempSync(path.join(tmpdir(), 'spandrel-'));
const read = (...parts) => readFileSync(path.join(cwd, ...parts), 'utf8');
const whole = readFileSync(path.join(import.meta.dirname, 'library.arch'), 'utf8');
// Version 0.1 lacks `request` and `route`.
const design = [whole, whole.replace(/, request: \w+/, ''), whole.replace(/, request: \w+|route: ".*"/g, '')].find((text) => {
  writeFileSync(path.join(cwd, 'library.arch'), text);
  return spawnSync(process.execPath, [path.resolve(cli), 'export', 'terraform', 'library.arch', '-o', 'terraform'], { cwd }).status === 0;
});
execFileSync(process.execPath, [path.resolve(cli), 'export', 'cdk', 'library.arch', '-o', 'cdk'], { cwd, stdio: 'pipe' });
const folderOf = (target) => {
  const paths = ['.spandrel.json', ...JSON.parse(read(target, '.spandrel.json')).files.map((file) => file.path)];
  return Object.fromEntries(paths.map((file) => [file, read(target, file)]));
};
const record = JSON.stringify({ design, terraform: folderOf('terraform'), cdk: folderOf('cdk') });
writeFileSync(path.join(import.meta.dirname, `${name}.json.br`), brotliCompressSync(record));
rmSync(cwd, { recursive: true });
