import assert from 'node:assert/strict';
import { afterEach, describe, it } from 'mocha';
import * as vscode from 'vscode';
import manifest from '../../../package.json' with { type: 'json' };
import { after, ask, closeAll, diagnostics, file, hover, open, openText, until } from './editor.js';

const errors = (found: readonly vscode.Diagnostic[]): readonly vscode.Diagnostic[] =>
  found.filter((each) => each.severity === vscode.DiagnosticSeverity.Error);

async function completions(editor: vscode.TextEditor, position: vscode.Position): Promise<readonly string[]> {
  const list = await until(
    'suggestions',
    () => ask<vscode.CompletionList>('vscode.executeCompletionItemProvider', editor.document.uri, position),
    ({ items }) => items.length > 0,
  );
  return list.items.map((item) => (typeof item.label === 'string' ? item.label : item.label.label));
}

async function hints(editor: vscode.TextEditor): Promise<readonly string[]> {
  const { document } = editor;
  const all = new vscode.Range(0, 0, document.lineCount, 0);
  const found = await vscode.commands.executeCommand<vscode.InlayHint[]>('vscode.executeInlayHintProvider', document.uri, all);
  return found.map((hint) => (typeof hint.label === 'string' ? hint.label : hint.label.map((part) => part.value).join('')));
}

// This suite comes first, so that the server runs before any other test.
describe('activation', () => {
  afterEach(closeAll);

  it('every command of the manifest is registered once the features are loaded', async () => {
    const editor = await open('first.arch');
    await until(
      'a hint',
      () => hints(editor),
      (found) => found.length > 0,
    );
    const registered = await vscode.commands.getCommands();
    assert.deepEqual(
      manifest.contributes.commands.filter(({ command }) => !registered.includes(command)),
      [],
    );
  });
});

describe('editing', () => {
  afterEach(closeAll);

  it('the shop opens with the language Arch and without errors', async () => {
    const { document } = await open('shop.arch');
    assert.equal(document.languageId, 'arch');
    // Inlay hints require a valid design, so errors would already have been reported.
    await until(
      'a hint',
      () => hints(vscode.window.activeTextEditor ?? assert.fail()),
      (found) => found.length > 0,
    );
    assert.deepEqual(errors(vscode.languages.getDiagnostics(document.uri)), []);
  });

  it('an unknown unit is an error at the value with a quick fix', async () => {
    const editor = await openText('unit.arch', 'cache pages { ttl: 250mz }\n');
    const { document } = editor;
    const [diagnostic] = errors(
      await diagnostics(document.uri, 'an error about mz', (found) => found.some((each) => each.message.includes('mz'))),
    );
    assert.ok(diagnostic);
    assert.ok(document.getText(diagnostic.range).includes('mz'));
    // Diagnostics are missing while a changed file is read again.
    const actions = await until(
      'a quick fix',
      () =>
        ask<vscode.CodeAction[]>('vscode.executeCodeActionProvider', document.uri, diagnostic.range, vscode.CodeActionKind.QuickFix.value),
      (found) => found.some(({ edit }) => edit),
    );
    const edit = actions.find((action) => action.edit)?.edit;
    assert.ok(edit);
    assert.ok(await vscode.workspace.applyEdit(edit));
    assert.match(document.getText(), /ttl: 250ms/);
    await diagnostics(document.uri, 'no error', (found) => errors(found).length === 0);
  });

  it('completion offers the values of an enumeration', async () => {
    const editor = await openText('values.arch', 'cache pages { eviction:  }\n');
    const labels = await completions(editor, after(editor.document, 'eviction: '));
    for (const value of ['lru', 'lfu', 'fifo']) assert.ok(labels.includes(value), `${value} is among ${labels.join(', ')}`);
  });

  it('completion offers the properties of the kind', async () => {
    const editor = await openText('properties.arch', 'cache pages {  }\n');
    const labels = await completions(editor, after(editor.document, 'pages { '));
    for (const name of ['ttl', 'capacity', 'replication_factor']) assert.ok(labels.includes(name), `${name} is among ${labels.join(', ')}`);
  });

  it('hovering a component shows its metrics', async () => {
    const { document } = await open('shop.arch');
    const at = after(document, 'sql_database ord');
    const text = await until(
      'the metrics of orders',
      () => hover(document.uri, at),
      (found) => /throughput/.test(found),
    );
    assert.match(text, /\d ?%/);
  });

  it('inlay hints appear beside the components, and disappear when they are disabled', async () => {
    const editor = await open('shop.arch');
    const shown = await until(
      'hints',
      () => hints(editor),
      (found) => found.length > 4,
    );
    assert.ok(
      shown.some((hint) => /\d ?%/.test(hint)),
      shown.join(' | '),
    );
    const switchHints = (on: boolean | undefined): Thenable<void> =>
      vscode.workspace.getConfiguration('arch').update('inlayHints.enabled', on, true);
    await switchHints(false);
    try {
      await until(
        'no hints',
        () => hints(editor),
        (found) => found.length === 0,
      );
    } finally {
      await switchHints(undefined);
    }
  });

  it('renaming a component renames it everywhere', async () => {
    const editor = await openText('rename.arch', 'users u { rate: 1/s }\nweb_server web\nu -> web\nexpect utilisation(web) < 70%\n');
    const edit = await until(
      'a rename',
      () =>
        vscode.commands.executeCommand<vscode.WorkspaceEdit>(
          'vscode.executeDocumentRenameProvider',
          editor.document.uri,
          after(editor.document, 'web_server w'),
          'front',
        ),
      (found) => found.size > 0,
    );
    assert.ok(await vscode.workspace.applyEdit(edit));
    assert.equal(editor.document.getText(), 'users u { rate: 1/s }\nweb_server front\nu -> front\nexpect utilisation(front) < 70%\n');
  });

  it('go to definition of a kind opens the standard library', async () => {
    const { document } = await open('first.arch');
    const [place] = await until(
      'a definition',
      () =>
        vscode.commands.executeCommand<(vscode.Location | vscode.LocationLink)[]>(
          'vscode.executeDefinitionProvider',
          document.uri,
          after(document, 'web_ser'),
        ),
      (found) => found.length > 0,
    );
    assert.ok(place);
    const uri = place instanceof vscode.Location ? place.uri : place.targetUri;
    const library = await vscode.workspace.openTextDocument(uri);
    assert.match(library.getText(), /kind web_server/);
  });

  it('formatting is idempotent', async () => {
    const editor = await openText('format.arch', 'users   u{rate:1/s}\nweb_server web {replicas:2}\nu->web\n');
    const format = async (): Promise<string> => {
      await vscode.commands.executeCommand('editor.action.formatDocument');
      return editor.document.getText();
    };
    const once = await until('formatted text', format, (text) => text.includes('u -> web'));
    assert.equal(await format(), once);
  });

  it('a new architecture has no errors and shows metrics', async () => {
    await vscode.commands.executeCommand('arch.new', 'first');
    const editor = vscode.window.activeTextEditor;
    assert.ok(editor);
    assert.equal(editor.document.languageId, 'arch');
    // `first` is the released name of the README's design.
    assert.match(editor.document.getText(), /^scenario hiccup /m);
    await until(
      'hints',
      () => hints(editor),
      (found) => found.length > 0,
    );
    assert.deepEqual(errors(vscode.languages.getDiagnostics(editor.document.uri)), []);
  });

  it('deleting a file removes its diagnostics', async () => {
    const watcher = vscode.workspace.createFileSystemWatcher('**/gone.arch');
    let isSeen = false;
    watcher.onDidCreate(() => (isSeen = true));
    const { document } = await openText('gone.arch', 'cache pages { ttl: 250mz }\n');
    await diagnostics(document.uri, 'an error', (found) => found.length > 0);
    await closeAll();
    // VS Code collects file events, and drops those of a file that is created and deleted in between. It keeps the text of a deleted file
    // for a while, as if the file were open.
    await until('news of the file', () => isSeen, Boolean);
    watcher.dispose();
    await vscode.workspace.fs.delete(file('gone.arch'));
    await diagnostics(document.uri, 'no problems', (found) => found.length === 0);
  });
});
