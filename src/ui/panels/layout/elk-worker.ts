// The unmodified layout engine as a worker in one file. A page in VS Code starts it from a blob, which cannot load further files.
import 'elkjs/lib/elk-worker.min.js';
