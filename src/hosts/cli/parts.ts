import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { decodeText } from '../../platform/files/encoding.js';
import { errorText } from '../../platform/files/error-text.js';
import { variantOf, type Architecture } from '../../model/index.js';
import { orderedParts, partText, readPart, type NamedPart, type Part, type Shard } from '../../features/shards/part.js';
import { CommandError, type Host } from './host.js';
import type { Terminal } from './output/terminal.js';
import { checkOutput, save } from './save.js';
import { VERSION } from './version.js';

/** Maximum size of a part file in bytes. */
const MAX_PART = 256 * 2 ** 20;

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/** The file for the part of a shard. */
export async function partFile(output: string | undefined, host: Host): Promise<string> {
  if (output === undefined) throw new CommandError('--shard writes a part; name its file with -o');
  await checkOutput(output, host);
  return output;
}

/** Writes the part of a shard in one step, so that a shard that is killed leaves no part. */
export async function savePart<Job, Result>(
  output: string,
  architecture: Architecture,
  { job, ...part }: Pick<Part<Job, Result>, 'verb' | 'options' | 'job' | 'result'> & { readonly shard: Shard },
  host: Host,
  terminal: Terminal,
): Promise<void> {
  // The machines of a run may have the design in different folders, and with different line ends.
  const portable = (key: string, value: unknown): unknown =>
    key === 'file' || (key === 'icon' && typeof value === 'string')
      ? undefined
      : typeof value === 'string'
        ? value.replace(/\r\n?/g, '\n')
        : value;
  const hash = digest(JSON.stringify(architecture, portable));
  const design = { name: architecture.name, hash, ...variantOf(architecture) };
  const text = partText({ spandrel: VERSION, design, ...part, job: part.shard.index === 1 ? job : null }, digest);
  if (Buffer.byteLength(text) > MAX_PART)
    throw new CommandError(`the part is larger than ${MAX_PART / 2 ** 20} MiB, the limit; use more shards`);
  await save(output, text, host);
  terminal.note(`✓ ${output}: shard ${part.shard.index}/${part.shard.count}`);
}

/** Reads all parts of one run, in the order of their shards. */
export async function loadParts(files: readonly string[], host: Host): Promise<Part[]> {
  const parts: NamedPart[] = [];
  for (const file of files) {
    const part = readPart(file, await textOf(file, host), digest, VERSION);
    if (typeof part === 'string') throw new CommandError(part);
    parts.push({ file, part });
  }
  const ordered = orderedParts(parts);
  if (typeof ordered === 'string') throw new CommandError(ordered);
  return ordered;
}

async function textOf(file: string, host: Host): Promise<string> {
  const refuse = (error: unknown): never => {
    throw new CommandError(`${file} ${errorText(error)}`);
  };
  const absolute = path.resolve(host.cwd, file);
  const found = await stat(absolute).catch(refuse);
  if (!found.isFile()) throw new CommandError(`${file} is not a file; name the parts, for example parts/*.json`);
  if (found.size > MAX_PART) throw new CommandError(`${file} is larger than ${MAX_PART / 2 ** 20} MiB, the limit of a part`);
  host.onRead?.(absolute);
  const decoded = decodeText(await readFile(absolute).catch(refuse));
  if ('error' in decoded) throw new CommandError(`${file} ${decoded.error}`);
  return decoded.text;
}
