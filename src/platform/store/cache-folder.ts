import fs from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import * as zlib from 'node:zlib';

export type Variables = Readonly<Record<string, string | undefined>>;

/** Length of the checksum in front of the content. */
const CHECKSUM = 4;
/** The empty file whose inode and time of change are part of every checksum. No copy, archive or checkout can set these. */
const SEAL = 'seal';

/** Node has it since 20.15. Without it nothing is cached. */
const { crc32 } = zlib as { crc32?: (data: Uint8Array | string, start?: number) => number };

/** The folder in which Spandrel caches for this user. Null when there is none. */
export function userCache(env: Variables = process.env, platform: string = process.platform, home: string = homeOrNone()): string | null {
  const inHome = (...names: string[]): string => (home === '' ? '' : path.join(home, ...names));
  const place = path.isAbsolute(env.XDG_CACHE_HOME ?? '')
    ? (env.XDG_CACHE_HOME ?? '')
    : platform === 'win32'
      ? (env.LOCALAPPDATA ?? '')
      : platform === 'darwin'
        ? inHome('Library', 'Caches')
        : inHome('.cache');
  return path.isAbsolute(place) ? path.join(place, 'spandrel') : null;
}

/** A container can run as a user without an account. */
function homeOrNone(): string {
  try {
    return homedir();
  } catch {
    return '';
  }
}

interface Limits {
  readonly files: number;
  readonly bytes: number;
}

/**
 * A folder of cached files. Reading and writing never fail. A file counts as missing when it is damaged, belongs to another user, or was
 * not written under its name in this very folder. A cache folder can be inside a workspace, and a commit must not supply its files.
 */
export class CacheFolder {
  constructor(
    private readonly folder: string,
    /** The ending of the files. No file without it is removed. */
    private readonly extension: string,
    private readonly limits: Limits,
  ) {}

  read(name: string): Buffer | null {
    return attempt(() => {
      const file = this.fileOf(name);
      const facts = fs.lstatSync(file, { throwIfNoEntry: false });
      if (!facts?.isFile() || facts.size > CHECKSUM + this.limits.bytes || facts.uid !== (process.getuid?.() ?? facts.uid)) return null;
      const data = fs.readFileSync(file);
      const content = data.subarray(CHECKSUM);
      if (this.checksumOf(name, content) !== data.readUInt32LE(0)) return null;
      attempt(() => {
        fs.utimesSync(file, new Date(), new Date());
      });
      return content;
    });
  }

  /** Replaces a file in one step, and removes the least recently used ones beyond the limits. Returns false when it cannot write. */
  write(name: string, content: Uint8Array): boolean {
    if (!crc32 || content.length > this.limits.bytes) return false;
    // Threads share the id of their process.
    const draft = this.fileOf(`draft-${String(process.pid)}-${Math.random().toString(36).slice(2)}`);
    try {
      fs.mkdirSync(this.folder, { recursive: true, mode: 0o700 });
      attempt(() => {
        fs.writeFileSync(path.join(this.folder, SEAL), '', { flag: 'wx', mode: 0o600 });
      });
      const checksum = Buffer.alloc(CHECKSUM);
      checksum.writeUInt32LE(this.checksumOf(name, content) ?? 0);
      fs.writeFileSync(draft, Buffer.concat([checksum, content]), { flag: 'wx', mode: 0o600 });
      fs.renameSync(draft, this.fileOf(name));
      this.removeOldest();
      return true;
    } catch {
      remove(draft);
      return false;
    }
  }

  private fileOf(name: string): string {
    return path.join(this.folder, name + this.extension);
  }

  private checksumOf(name: string, content: Uint8Array): number | undefined {
    const { ino, ctimeNs } = fs.lstatSync(path.join(this.folder, SEAL), { bigint: true });
    return crc32?.(content, crc32(`${String(ino)} ${String(ctimeNs)} ${name}`));
  }

  private removeOldest(): void {
    const files = fs.readdirSync(this.folder).flatMap((name) => {
      const file = path.join(this.folder, name);
      const facts = name.endsWith(this.extension) ? fs.lstatSync(file, { throwIfNoEntry: false }) : undefined;
      return facts ? [{ file, facts }] : [];
    });
    let bytes = 0;
    for (const [index, { file, facts }] of files.sort((a, b) => b.facts.mtimeMs - a.facts.mtimeMs).entries()) {
      bytes += facts.size;
      if (index >= this.limits.files || bytes > this.limits.bytes) remove(file);
    }
  }
}

/** Null after a failure, such as a full disk, a missing permission, or a file that another process has removed. */
function attempt<T>(action: () => T): T | null {
  try {
    return action();
  } catch {
    return null;
  }
}

function remove(file: string): void {
  attempt(() => {
    fs.unlinkSync(file);
  });
}
