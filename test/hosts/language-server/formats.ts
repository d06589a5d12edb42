import type { TextDocumentClientCapabilities } from 'vscode-languageserver';

/** The formats of answers that VS Code declares. */
export const RICH_FORMATS: TextDocumentClientCapabilities = {
  hover: { contentFormat: ['markdown', 'plaintext'] },
  completion: { completionItem: { snippetSupport: true, documentationFormat: ['markdown', 'plaintext'] } },
  signatureHelp: {
    signatureInformation: { parameterInformation: { labelOffsetSupport: true }, documentationFormat: ['markdown', 'plaintext'] },
  },
  definition: { linkSupport: true },
  typeDefinition: { linkSupport: true },
  documentSymbol: { hierarchicalDocumentSymbolSupport: true },
  codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix', 'refactor', 'source'] } } },
};
