import { CancellationToken, MessageType, ShowMessageNotification, type Connection } from 'vscode-languageserver';
import { withoutLinks } from '../../../base/index.js';
import type { LanguageHost } from '../../../../language/services/host.js';
import type { AnalysisCache } from '../designs/analysis-cache.js';
import { VERDICTS_CHANGED, VISIBILITY, type VisibilityParams } from '../../../protocol/confirmation.js';
import type { DesignStore } from '../designs/design-store.js';
import type { ClientOptions, DocumentParams } from '../../../protocol/designs.js';
import { createConfirmation, type Confirmation } from './index.js';
import type { ConfirmationPool } from './job.js';
import { SETTINGS_SECTION } from './settings.js';

interface Parts {
  readonly language: LanguageHost;
  readonly designs: DesignStore;
  readonly analyses: AnalysisCache;
  readonly client: () => ClientOptions;
  readonly createPool: () => ConfirmationPool;
}

/** Creates the background simulation, and connects it to the edits, the settings and the window of the client. */
export function connectConfirmation(connection: Connection, { language, designs, analyses, client, createPool }: Parts): Confirmation {
  let reported: VisibilityParams | null = null;
  /** The open documents, the last edited one first. */
  let open: readonly string[] = [];
  const onScreen = (): readonly string[] => reported?.uris ?? (client().reportsVisibility === true ? [] : open);
  const confirmation = createConfirmation({
    analyses,
    createPool,
    visible: () =>
      reported?.isFocused === false || reported?.isRehearsing === true ? [] : onScreen().map((uri) => language.designOf(uri)),
    architectureOf: async (uri) => {
      await language.waitUntilBuilt(uri, CancellationToken.None);
      const design = designs.get(uri);
      return design && !design.stale ? design.architecture : null;
    },
    settings: (uri) => language.settings(uri, SETTINGS_SECTION),
    onChange: (uri) => {
      void language.publish(uri);
      language.refreshHints();
      language.refreshLenses();
      for (const each of [uri, ...language.partsOf(uri)])
        void connection.sendNotification(VERDICTS_CHANGED, { uri: each } satisfies DocumentParams);
    },
    log: (message) => {
      connection.console.error(message);
    },
    warn: (message) =>
      void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message: withoutLinks(message) }),
  });

  connection.onNotification(VISIBILITY, (params: VisibilityParams) => {
    reported = params;
    confirmation.reorder();
  });
  language.onEdited((uri) => {
    open = [uri, ...open.filter((each) => each !== uri)];
    confirmation.interrupt();
  });
  language.onClosed((uri) => {
    open = open.filter((each) => each !== uri);
    confirmation.reorder();
  });
  const versions = new Map<string, number>();
  language.onBuilt(({ uri, version, text, architecture }) => {
    confirmation.fixes.built(uri, text, architecture);
    const isSameText = versions.get(uri) === version;
    versions.set(uri, version);
    if (!onScreen().includes(uri)) return;
    confirmation.interrupt();
    // Another file of the design has changed. The client requests hints and lenses only after an edit of the file itself.
    if (!isSameText) return;
    language.refreshHints();
    language.refreshLenses();
  });
  language.onDeleted((uri) => {
    versions.delete(uri);
    confirmation.forget(uri);
  });
  language.onEnvironmentChange((changed) => {
    if (changed === 'settings') confirmation.reloadSettings();
  });
  return confirmation;
}
