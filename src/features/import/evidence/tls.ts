import { join } from '../input/disk.js';
import { assumed, set, type Component } from '../system.js';
import type { Repository } from './repository.js';

/** An entry without a certificate can get TLS from its controller or from a proxy. A link in the README is a sign of that. */
export function doubtPlainEntries(components: readonly Component[], repository: Repository): void {
  const entries = components.filter(({ plainHosts = [] }) => plainHosts.length > 0);
  if (entries.length === 0) return;
  const linked = new Set(
    repository.roots.flatMap((root) => repository.text(join(root, 'README.md')).match(/(?<=https:\/\/)[\w.-]*\w/g) ?? []),
  );
  for (const entry of entries)
    if (entry.plainHosts?.every((host) => linked.has(host)))
      set(entry, 'tls', 'none', assumed('it has no certificate, but README.md links to it with HTTPS'));
}
