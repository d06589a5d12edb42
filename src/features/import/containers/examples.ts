import { baseName, folderOf, join, type Disk } from '../input/disk.js';

const EXAMPLE = /^(?:example|sample|template|tpl|dist|default|defaults)$/;
/** Values that stand for the reader's own, or for a program outside of a container. */
const PLACEHOLDER = /^$|\bexample\.(?:com|org|net)\b|\byour[-_.]|\bchange[-_]?me\b|<\w[^>]*>|\blocalhost\b|\b127\.0\.0\.1\b/i;

const wordsOf = (name: string): string[] => name.toLowerCase().split(/[-_.]/).filter(Boolean);

/** The example beside a missing file, such as `.env.example` or `example.env` for `.env`. */
export function exampleOf(path: string, disk: Disk): string | undefined {
  const folder = folderOf(path);
  if (disk.kind(path) !== null || disk.kind(folder) !== 'folder') return undefined;
  const wanted = wordsOf(baseName(path)).sort().join();
  const found = disk.list(folder).find(({ name, isFolder }) => {
    const words = wordsOf(name);
    const rest = words.filter((word) => !EXAMPLE.test(word));
    return !isFolder && rest.length < words.length && rest.sort().join() === wanted;
  });
  return found && join(folder, found.name);
}

/** True for the name of an example whose real file is among `names`. */
export function isReplaced(name: string, names: readonly string[]): boolean {
  const real = wordsOf(name).filter((word) => !EXAMPLE.test(word));
  return names.some((other) => other !== name && wordsOf(other).join() === real.join());
}

export function isPlaceholder(value: string): boolean {
  return PLACEHOLDER.test(value);
}
