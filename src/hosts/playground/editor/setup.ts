import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, completionStatus } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintKeymap } from '@codemirror/lint';
import {
  findReferencesKeymap,
  formatKeymap,
  jumpToDefinition,
  jumpToDefinitionKeymap,
  renameKeymap,
  signatureHelp,
} from '@codemirror/lsp-client';
import { searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import { drawSelection, EditorView, highlightSpecialChars, keymap, lineNumbers, type Command } from '@codemirror/view';
import { SITE } from '../parts.js';
import type { ArchClient } from './client.js';
import { placeHelp } from './completion-help.js';
import { hovers } from './hover.js';
import { arch, COLOURS } from './language.js';

/** The editor without the language server. Tab is not bound, so that it moves the focus. */
export function textEditor(name: string): Extension {
  return [
    EditorView.cspNonce.of(SITE.styleNonce),
    EditorView.contentAttributes.of({ 'aria-label': `Text of ${name}`, tabindex: '0' }),
    EditorView.lineWrapping,
    lineNumbers(),
    highlightSpecialChars(),
    drawSelection(),
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    arch,
    syntaxHighlighting(COLOURS),
    keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...searchKeymap, ...historyKeymap]),
  ];
}

/** The features of the language server, with the keys of VS Code. */
export function languageFeatures(client: ArchClient, uri: string, offerFixes: Command): Extension {
  return [
    client.plugin(uri, 'arch'),
    autocompletion({ override: [client.completions], icons: false, positionInfo: placeHelp }),
    hovers(),
    signatureHelp(),
    keymap.of([
      // A list that has just opened, or is being updated, accepts nothing. The focus must then stay in the text.
      { key: 'Tab', run: (view) => acceptCompletion(view) || completionStatus(view.state) !== null },
      { key: 'Mod-.', run: offerFixes },
      ...formatKeymap,
      ...renameKeymap,
      ...jumpToDefinitionKeymap,
      ...findReferencesKeymap,
      ...lintKeymap,
    ]),
    EditorView.domEventHandlers({ click: ({ ctrlKey, metaKey }, view) => (ctrlKey || metaKey) && jumpToDefinition(view) }),
  ];
}
