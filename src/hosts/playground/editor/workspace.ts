import { LSPPlugin, Workspace, type LSPClient, type WorkspaceFile } from '@codemirror/lsp-client';
import type { EditorView } from '@codemirror/view';

/** The files that the client shares with the server. Each has one editor for as long as the design is open. */
export class DesignWorkspace extends Workspace {
  readonly files: WorkspaceFile[] = [];

  constructor(
    client: LSPClient,
    private readonly show: (uri: string) => Promise<EditorView | null>,
  ) {
    super(client);
  }

  syncFiles(): ReturnType<Workspace['syncFiles']> {
    return this.files.flatMap((file) => {
      const view = file.getView();
      const plugin = view && LSPPlugin.get(view);
      if (!plugin || plugin.unsyncedChanges.empty) return [];
      const update = { file, prevDoc: file.doc, changes: plugin.unsyncedChanges };
      file.doc = view.state.doc;
      file.version++;
      plugin.clear();
      return [update];
    });
  }

  /** The client sends the files when it connects. */
  openFile(uri: string, languageId: string, view: EditorView): void {
    this.files.push({ uri, languageId, version: 0, doc: view.state.doc, getView: () => view });
  }

  closeFile(): void {
    // The server ends together with the editors.
  }

  override displayFile(uri: string): Promise<EditorView | null> {
    return this.show(uri);
  }
}
