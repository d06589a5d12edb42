import type { CancellationToken, Connection } from 'vscode-languageserver';
import type { LanguageHost } from '../../language/services/host.js';
import { configurationOf } from '../checks/index.js';
import { withVariant } from '../model/index.js';
import { designHash } from './design-snapshot.js';
import type { DesignStore } from './design-store.js';
import { DESIGN_FILES, DESIGN_INPUTS, type DesignFilesResult, type DocumentParams } from './protocol.js';
import type { SeveritySettings } from './severity-settings.js';

/** Serves the files of a design. A file that cannot be read is left out: the design has an error for it. */
export function addDesignFiles(connection: Connection, language: LanguageHost, designs: DesignStore, settings: SeveritySettings): void {
  connection.onRequest(DESIGN_FILES, async ({ uri }: DocumentParams, token: CancellationToken): Promise<DesignFilesResult> => {
    await language.waitUntilBuilt(uri, token);
    const { architecture, stale } = designs.get(uri) ?? {};
    const files = [...language.texts(uri)].map(([each, text]) => ({ uri: each, text }));
    for (const each of new Set(files.flatMap((file) => language.dataFiles(file.uri)))) {
      const text = await language.readText(each);
      if (typeof text === 'string') files.push({ uri: each, text });
    }
    const environment = language.environments(uri).shown;
    if (!architecture || stale) return { files, environment, design: null };
    const title = withVariant(architecture.title, architecture);
    return { files, environment, design: { title, hash: designHash(architecture), severities: await settings.severitiesFor(uri) } };
  });
  connection.onRequest(DESIGN_INPUTS, async ({ uri }: DocumentParams, token: CancellationToken): Promise<string[]> => {
    await language.waitUntilBuilt(uri, token);
    const texts = [...language.texts(uri).keys()];
    const inputs = [...texts.slice(1), ...texts.flatMap((each) => language.dataFiles(each))];
    await configurationOf(uri, (each) => {
      inputs.push(each);
      return language.readText(each);
    });
    return inputs;
  });
}
