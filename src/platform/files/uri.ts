const WINDOWS = process.platform === 'win32';

/** The URI of an absolute path, in the form that the language uses: `file:///c%3A/shop/main%20%281%29.arch`. Equal paths have equal URIs. */
export function uriOfPath(file: string, windows = WINDOWS): string {
  const slashes = windows ? file.replace(/\\/g, '/') : file;
  const [, server = '', rest = slashes] = /^\/\/([^/]+)(\/.*)?$/s.exec(slashes) ?? [];
  const path = (rest.startsWith('/') ? rest : `/${rest}`).replace(/^\/[A-Z]:/, (drive) => drive.toLowerCase());
  return `file://${encoded(server).toLowerCase()}${path.split('/').map(encoded).join('/')}`;
}

/** The path of a `file:` URI, in the form of any program. Null for other URIs. */
export function pathOfUri(uri: string, windows = WINDOWS): string | null {
  const [, server, path] = /^file:\/\/([^/?#]*)([^?#]*)/i.exec(uri) ?? [];
  if (server === undefined || path === undefined) return null;
  try {
    const file = decodeURIComponent(path).replace(/^\/([a-z]):/i, (_, drive: string) => `${drive.toLowerCase()}:`);
    const full = server === '' ? file || '/' : `//${decodeURIComponent(server)}${file}`;
    return windows ? full.replace(/\//g, '\\') : full;
  } catch {
    // Invalid percent-encoding.
    return null;
  }
}

function encoded(segment: string): string {
  return encodeURIComponent(segment).replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
}
