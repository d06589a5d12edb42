// Generates VS Code snippets from the completion in an empty file: all kinds and statements. They work where no language server runs, such
// as a code block in Markdown, and appear in VS Code's list of snippets. Part of `npm run generate`, after the kinds.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { EmptyFileSystem, URI } from 'langium';
import { InsertTextFormat } from 'vscode-languageserver';
import type { ArchCompletion } from '../../../language/services/completion/completion.js';
import { createLanguageServices } from '../../../language/services/module.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';

interface Snippet {
  readonly prefix?: string;
  readonly body: string;
  readonly description: string;
  readonly include?: readonly string[];
  readonly exclude?: readonly string[];
}

/** Files in which the server completes. A new design has no extension until it is saved. */
const DESIGNS = ['**/*.arch', 'Untitled-*'];

const services = createLanguageServices({ library: LIBRARY }, { files: EmptyFileSystem.fileSystemProvider() });
const { LangiumDocuments, DocumentBuilder, WorkspaceManager } = services.shared.workspace;
await WorkspaceManager.initializeWorkspace([]);
const document = LangiumDocuments.createDocument(URI.parse('memory:///empty.arch'), '');
await DocumentBuilder.build([document]);
const provider = services.lsp.CompletionProvider as ArchCompletion;
const { items } = await provider.getCompletion(document, {
  textDocument: { uri: document.uri.toString() },
  position: { line: 0, character: 0 },
});

const snippets: Record<string, Snippet> = {};
for (const item of items) {
  const { label, detail = '', insertTextFormat, textEdit } = item;
  if (insertTextFormat !== InsertTextFormat.Snippet || !textEdit) continue;
  const { documentation } = provider.resolve(item);
  const text = typeof documentation === 'object' ? documentation.value : detail;
  const snippet = { body: textEdit.newText, description: /^[\s\S]+?[.:](?=\s)/.exec(text)?.[0].replace(/\s+/g, ' ') ?? text };
  // In designs the server already offers these completions. Without a prefix the snippets appear only in the list of snippets.
  snippets[label] = { ...snippet, include: DESIGNS };
  snippets[`${label} in other files`] = { ...snippet, prefix: label, exclude: DESIGNS };
}
if (Object.keys(snippets).length < 20) throw new Error('The completion in an empty file offers fewer than 20 snippets.');

const folder = path.join(path.dirname(fileURLToPath(import.meta.url)), '../../../syntaxes/generated');
mkdirSync(folder, { recursive: true });
writeFileSync(path.join(folder, 'arch.code-snippets'), `${JSON.stringify(snippets, null, 2)}\n`);
