import { GrammarUtils, UriUtils, type CstNode, type LangiumDocument, type URI } from 'langium';
import type { DocumentLinkProvider } from 'langium/lsp';
import type { DocumentLink } from 'vscode-languageserver';
import { questionCommentsIn } from '../../src/model/index.js';
import { dataPaths } from '../workspace/data-files.js';
import { importedUri, isArchFile, type ArchDocument } from '../workspace/imports.js';

/**
 * Links from the path of an import, of measured values or of a question to the file. The file need not exist, because an editor offers to
 * create it. A folder has no link, because it cannot be opened as text.
 */
export class ArchDocumentLinks implements DocumentLinkProvider {
  getDocumentLinks(document: LangiumDocument): DocumentLink[] {
    const arch = document as ArchDocument;
    const imports = arch.parseResult.value.imports.flatMap((statement) => {
      const uri = importedUri(document, statement);
      return uri && isArchFile(uri) ? link(GrammarUtils.findNodeForProperty(statement.$cstNode, 'path'), uri) : [];
    });
    return [...imports, ...dataPaths(arch).flatMap(({ text, uri }) => link(text.$cstNode, uri)), ...questionLinks(document)];
  }
}

function link(path: CstNode | undefined, uri: URI): DocumentLink[] {
  if (!path) return [];
  // The link does not include the quotation marks. The closing one can be missing.
  const end = path.text.length > 1 && path.text.endsWith('"') ? 1 : 0;
  const range = {
    start: { line: path.range.start.line, character: path.range.start.character + 1 },
    end: { line: path.range.end.line, character: path.range.end.character - end },
  };
  return [{ range, target: uri.toString() }];
}

/** The path of a folder ends with a slash. */
function questionLinks({ textDocument, uri }: LangiumDocument): DocumentLink[] {
  const files = questionCommentsIn(textDocument.getText()).flatMap((each) => each.files);
  return files
    .filter(({ path }) => !path.endsWith('/'))
    .map(({ path, start }) => {
      const [, name = path, line] = /^(.*):(\d+)$/.exec(path) ?? [];
      return {
        range: { start: textDocument.positionAt(start), end: textDocument.positionAt(start + path.length) },
        target: UriUtils.joinPath(uri, '..', name)
          .with({ fragment: line === undefined ? '' : `L${line}` })
          .toString(),
      };
    });
}
