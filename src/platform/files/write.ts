// Atomic writes, without a library. On a full disk, `write-file-atomic` 8.0.0 and `atomically` 2.1.1 both replaced a file with the first 61,440 of
// 100,000 bytes, and reported success. Both also replace a symbolic link whose target does not exist yet.
import type { Stats } from 'node:fs';
import { access, constants, link, lstat, open, readFile, readlink, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { removeAbandonedFiles, temporaryFileIn } from './temporary.js';
import { uninterrupted } from './uninterrupted.js';

/** Maximum number of symbolic links in a chain, as on Linux. A longer chain counts as a loop. */
const MAX_LINKS = 40;

/** Errors for a file that can be written and not replaced: it is a mount, its folder is read-only, or a program on Windows has it open. */
const NOT_REPLACEABLE: ReadonlySet<string> = new Set(['EBUSY', 'EXDEV', 'EACCES', 'EPERM', 'EROFS']);

/**
 * Writes a file so that a kill, a crash or a full disk leaves either the old content or the new one. The content is written to a temporary file in the
 * same folder, flushed, and renamed. The file keeps its permissions and its owner. A symbolic link stays a link, and its target is replaced. A hard
 * link is separated from its other names.
 *
 * Pipes, devices and `/dev/stdout` are written to directly. A file that cannot be replaced is overwritten in place: after a failed write it gets its
 * old content back, but a kill in the middle can leave it incomplete.
 *
 * `before` runs once, at the last moment before the file changes. When it fails, the file stays as it is.
 * @throws the error of the operating system
 */
export async function replaceFile(file: string, content: string | Uint8Array, before?: () => Promise<void>): Promise<void> {
  let started: Promise<void> | undefined;
  const ready = (): Promise<void> => (started ??= before?.() ?? Promise.resolve());
  const target = await targetOf(path.resolve(file));
  const existing = await statOf(target);
  if (isStream(target) || (existing && !existing.isFile())) {
    await ready();
    await writeFile(target, content);
    return;
  }
  // A rename needs only permissions for the folder, so it would also replace a read-only file.
  if (existing) await access(target, constants.W_OK);
  await uninterrupted(async () => {
    try {
      await replace(target, content, existing, ready);
    } catch (error) {
      if (!existing || !NOT_REPLACEABLE.has(codeOf(error))) throw error;
      await ready();
      await overwrite(target, content);
    }
  });
}

/**
 * Creates a file with its complete content. Never changes an existing file.
 * @throws the error of the operating system, such as `EEXIST` for an existing file
 */
export async function createFile(file: string, content: string | Uint8Array): Promise<void> {
  const folder = path.dirname(file);
  await removeAbandonedFiles(folder);
  const temporary = temporaryFileIn(folder);
  await uninterrupted(async () => {
    try {
      await writeFile(temporary, content, { flag: 'wx' });
      await link(temporary, file);
    } catch (error) {
      if (!WITHOUT_LINKS.has(codeOf(error))) throw error;
      await createInPlace(file, content);
    } finally {
      await rm(temporary, { force: true }).catch(() => undefined);
    }
  });
}

/** Errors of file systems without hard links. On Windows, exFAT gives `EISDIR`. */
const WITHOUT_LINKS: ReadonlySet<string> = new Set(['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EINVAL', 'EISDIR']);

async function createInPlace(file: string, content: string | Uint8Array): Promise<void> {
  const handle = await open(file, 'wx');
  try {
    await handle.writeFile(content);
  } catch (error) {
    await rm(file, { force: true });
    throw error;
  } finally {
    await handle.close();
  }
}

async function replace(target: string, content: string | Uint8Array, existing: Stats | null, ready: () => Promise<void>): Promise<void> {
  const folder = path.dirname(target);
  await removeAbandonedFiles(folder);
  const temporary = temporaryFileIn(folder);
  const handle = await open(temporary, 'wx', existing ? existing.mode & 0o777 : undefined);
  try {
    try {
      await handle.writeFile(content);
      if (existing) {
        const { uid, gid } = await handle.stat();
        if (uid !== existing.uid || gid !== existing.gid) await handle.chown(existing.uid, existing.gid);
        if ((await handle.stat()).mode !== existing.mode) await handle.chmod(existing.mode);
      }
      await handle.sync();
    } finally {
      await handle.close();
    }
    await ready();
    await rename(temporary, target);
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => undefined);
    throw error;
  }
}

/** Overwrites a file in place. It is not truncated first, so that the old content can be restored on a full disk. */
async function overwrite(target: string, content: string | Uint8Array): Promise<void> {
  const old = await readFile(target);
  const handle = await open(target, 'r+');
  const write = async (bytes: Uint8Array): Promise<void> => {
    for (let at = 0; at < bytes.byteLength;) at += (await handle.write(bytes, at, bytes.byteLength - at, at)).bytesWritten;
    await handle.truncate(bytes.byteLength);
    await handle.sync();
  };
  try {
    await write(typeof content === 'string' ? Buffer.from(content) : content);
  } catch (error) {
    await write(old);
    throw error;
  } finally {
    await handle.close();
  }
}

/** The path behind all symbolic links. The file need not exist. */
async function targetOf(file: string): Promise<string> {
  let target = file;
  for (let links = 0; links < MAX_LINKS; links++) {
    // A relative link starts at the real path of its folder.
    const folder = await realpath(path.dirname(target));
    target = path.join(folder, path.basename(target));
    const isLink = !isStream(target) && (await lstat(target).catch(() => null))?.isSymbolicLink() === true;
    if (!isLink) return target;
    target = path.resolve(folder, await readlink(target));
  }
  throw Object.assign(new Error(`${file} is a link to itself`), { code: 'ELOOP' });
}

/** True for the path of an open file of a process, such as `/dev/stdout`. A rename would separate that file from the process. */
function isStream(target: string): boolean {
  return /^\/(?:proc\/|dev\/(?:fd\/|stdout$|stderr$))/.test(target);
}

async function statOf(file: string): Promise<Stats | null> {
  try {
    return await stat(file);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return null;
    throw error;
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
