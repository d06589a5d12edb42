// A dynamic import of a CommonJS package in a split bundle has only a default export. This module gives it the named ones.
export { CloseAction, ErrorAction, LanguageClient, State, TransportKind } from 'vscode-languageclient/node';
