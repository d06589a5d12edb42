import type { CancellationToken, Connection } from 'vscode-languageserver';
import type { LanguageHost } from '../../language/services/host.js';
import { DESIGN_FILES, type DesignFilesResult, type DocumentParams } from './protocol.js';

/** Serves the files of a design. A file that cannot be read is left out: the design has an error for it. */
export function addDesignFiles(connection: Connection, language: LanguageHost): void {
  connection.onRequest(DESIGN_FILES, async ({ uri }: DocumentParams, token: CancellationToken): Promise<DesignFilesResult> => {
    await language.waitUntilBuilt(uri, token);
    const files = [...language.texts(uri)].map(([each, text]) => ({ uri: each, text }));
    for (const each of new Set(files.flatMap((file) => language.dataFiles(file.uri)))) {
      const text = await language.readText(each);
      if (typeof text === 'string') files.push({ uri: each, text });
    }
    return { files, environment: language.environments(uri).shown };
  });
}
