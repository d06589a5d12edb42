// Pictures beside a document. The user has not named these files, so only unchanged pictures of an earlier run are replaced.
import { lstat, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { contentHash } from '../../base/content-hash.js';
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
  for (const { file, svg } of files) await save(file, stamped(svg), host);
  return files.map(({ file }) => file);
}

function stamped(svg: string): string {
  return `${svg}<!-- spandrel compare ${contentHash(svg)} -->\n`;
}

async function isReplaceable(file: string): Promise<boolean> {
  const existing = await lstat(file).catch(() => null);
  if (!existing) return true;
  if (!existing.isFile()) return false;
  // Git may have changed the line ends.
  const text = (await readFile(file, 'utf8').catch(() => '')).replaceAll('\r\n', '\n');
  return text === stamped(text.slice(0, text.lastIndexOf('<!--')));
}
