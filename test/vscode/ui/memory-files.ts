import type * as Api from 'vscode';

/** The globals that the test extension adds to the web extension host. */
export interface HostScope {
  vscode: typeof Api;
  /** Sends a request to the language server that Spandrel started last. */
  request(method: string, params: object): Promise<unknown>;
  Worker: new (url: string, options?: WorkerOptions) => Worker;
}

/** The activation of the test extension: a file system `memory:` with these files. Its text runs in the host, so it uses nothing outside. */
export function activate(vscode: typeof Api, texts: Readonly<Record<string, string>>): void {
  const { FileType, FileChangeType, FileSystemError } = vscode;
  /** Null is a folder. */
  const entries = new Map<string, Uint8Array | null>();
  const changes = new vscode.EventEmitter<Api.FileChangeEvent[]>();
  const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
  const put = (path: string, content: Uint8Array | null): void => {
    if (path !== '/') put(parentOf(path), null);
    entries.set(path, content);
  };
  const get = (uri: Api.Uri): Uint8Array | null => {
    const content = entries.get(uri.path);
    if (content === undefined) throw FileSystemError.FileNotFound(uri);
    return content;
  };
  const typeOf = (content: Uint8Array | null): Api.FileType => (content ? FileType.File : FileType.Directory);
  for (const [path, text] of Object.entries(texts)) put(path, new TextEncoder().encode(text));
  const provider: Api.FileSystemProvider = {
    onDidChangeFile: changes.event,
    watch: () => vscode.Disposable.from(),
    stat: (uri) => ({ type: typeOf(get(uri)), ctime: 0, mtime: 0, size: get(uri)?.length ?? 0 }),
    readDirectory: ({ path }) =>
      [...entries]
        .filter(([each]) => each !== path && parentOf(each) === path)
        .map(([each, content]) => [each.slice(each.lastIndexOf('/') + 1), typeOf(content)]),
    createDirectory: ({ path }) => put(path, null),
    readFile: (uri) => get(uri) ?? Promise.reject(FileSystemError.FileIsADirectory(uri)),
    writeFile: (uri, content) => {
      changes.fire([{ uri, type: entries.has(uri.path) ? FileChangeType.Changed : FileChangeType.Created }]);
      put(uri.path, content);
    },
    delete: (uri) => {
      entries.delete(uri.path);
      changes.fire([{ uri, type: FileChangeType.Deleted }]);
    },
    rename: () => Promise.reject(FileSystemError.NoPermissions()),
  };
  vscode.workspace.registerFileSystemProvider('memory', provider, { isCaseSensitive: true });

  const scope = globalThis as unknown as HostScope;
  scope.vscode = vscode;
  scope.request = () => Promise.reject(new Error('The language server has not started.'));
  const start = scope.Worker;
  const waiting = new Map<unknown, (result: unknown) => void>();
  scope.Worker = new Proxy(start, {
    construct: (_, [url, options]: [string, WorkerOptions?]) => {
      const worker = new start(url, options);
      if (options?.name?.endsWith('Spandrel') !== true) return worker;
      worker.addEventListener('message', (event: MessageEvent<{ id?: unknown; result?: unknown }>) => {
        const resolve = waiting.get(event.data.id);
        if (resolve) event.stopImmediatePropagation();
        resolve?.(event.data.result);
      });
      scope.request = (method, params) =>
        new Promise((resolve) => {
          const id = `test ${waiting.size}`;
          waiting.set(id, resolve);
          worker.postMessage({ jsonrpc: '2.0', id, method, params });
        });
      return worker;
    },
  });
}
