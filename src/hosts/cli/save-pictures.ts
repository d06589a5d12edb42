// Pictures beside a document. The user has not named these files, so only unchanged pictures of an earlier run are replaced.
import { lstat, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { hasIntactStamp } from '../../base/picture-stamp.js';
import { CommandError, type Host } from './host.js';
import { checkOutput, save } from './save.js';

/** False for standard output, a pipe and a device, which have no folder for other files. */
export async function hasFolder(output: string, { cwd }: Host): Promise<boolean> {
  const file = path.resolve(cwd, output);
  if (output === '-' || /^\/(?:proc\/|dev\/(?:fd\/|std))/.test(file)) return false;
  return (await stat(file).catch(() => null))?.isFile() ?? true;
}

/** Writes SVG texts by their names, and returns their paths. It writes none when one name is taken. */
export async function savePictures(folder: string, pictures: ReadonlyMap<string, string>, host: Host): Promise<string[]> {
  const files = [...pictures].map(([name, svg]) => ({ file: path.join(folder, name), svg }));
  for (const { file } of files) {
    await checkOutput(file, host);
    if (!(await isReplaceable(path.resolve(host.cwd, file))))
      throw new CommandError(
        `${file} was edited or is not from this command; nothing was written. Move it, or choose another name with -o`,
      );
  }
  for (const { file, svg } of files) await save(file, svg, host);
  return files.map(({ file }) => file);
}

async function isReplaceable(file: string): Promise<boolean> {
  const existing = await lstat(file).catch(() => null);
  if (!existing) return true;
  return existing.isFile() && hasIntactStamp(await readFile(file, 'utf8').catch(() => ''));
}
