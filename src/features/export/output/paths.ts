/** Device names of Windows, with or without an extension. */
const DEVICE = /^(?:con|prn|aux|nul|com[0-9¹²³]|lpt[0-9¹²³])(?:\..*)?$/i;

/**
 * True if a path is safe to write below a folder, on every system: relative, with `/` between its parts. No part may leave the folder or mean
 * something else on another system (drives, devices, streams, trailing dots and spaces).
 */
export function isSafePath(path: string): boolean {
  if (path === '' || path.length > 200) return false;
  return path.split('/').every(isSafePart);
}

function isSafePart(part: string): boolean {
  if (part === '' || part === '.' || part === '..' || part.length > 100) return false;
  if (/[^\w.@+-]/.test(part) || part.endsWith('.')) return false;
  return !DEVICE.test(part);
}

/** Paths that are the same file on a case-insensitive file system. */
export function collisions(paths: readonly string[]): string[] {
  const seen = new Set<string>();
  return paths.filter((path) => {
    const folded = path.toLowerCase();
    if (seen.has(folded)) return true;
    seen.add(folded);
    return false;
  });
}
