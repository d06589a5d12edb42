import { setStore } from '../../base/store.js';
import { memoryStore } from '../../platform/store/memory-store.js';
import { webRole } from '../../platform/workers/web-thread.js';
import type { Role } from './threads.js';

// The language server as a worker of a browser. Its threads run the same script, and evaluate only the modules of their role.
const role = webRole() as Role | null;
setStore(memoryStore());
if (role === null) void import('./browser/browser-server.js');
else {
  void import('./browser/browser-thread.js').then(({ serveRole }) => {
    serveRole(role);
  });
}
