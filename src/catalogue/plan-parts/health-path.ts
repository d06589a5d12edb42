/**
 * The path of a health check: visible ASCII, starting with a slash, within the length limit of Route 53. An invalid path becomes `/`, with a note.
 */
export function healthPath(path: string, note: (message: string) => void): string {
  if (/^\/[\x21-\x7e]{0,254}$/.test(path)) return path;
  note('The path of its health check is not a valid HTTP path, so `/` is checked.');
  return '/';
}
