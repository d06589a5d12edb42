import * as vscode from 'vscode';
import type { Requests } from '../../../ui/controllers/connection.js';
import { VERDICTS_CHANGED, type VISIBILITY, type VisibilityParams } from '../../../protocol/confirmation.js';
import { READ_FILE, READ_FOLDER } from '../../../protocol/files.js';
import {
  CHANGED,
  LATENCY_COMMAND,
  REHEARSE_COMMAND,
  METRICS_COMMAND,
  PROGRESS,
  REMOVED,
  type ChangedParams,
  type ClientOptions,
  type DocumentParams,
  type ProgressParams,
} from '../../../protocol/designs.js';
import { isReminder } from '../../../protocol/reminders.js';
import { ActionCommands } from './action-commands.js';
import { ClosedNotes } from './closed-notes.js';
import { LAYOUT_SCRIPT } from '../../../ui/markdown/thread-messages.js';
import { platform, type PlatformClient } from '../platform.js';
import { readLayoutScript } from './layout-script.js';
import { readWorkspaceFile, readWorkspaceFolder } from './workspace-files.js';
import { showError, showWarning } from '../notifications.js';

/** Glob patterns in VS Code are case-sensitive, so both cases are listed. */
const WATCHED_FILES =
  '**/{*.[aA][rR][cC][hH],*.[cC][sS][vV],*.[pP][nN][gG],*.[jJ][pP][gG],*.[jJ][pP][eE][gG],*.[gG][iI][fF],*.[sS][vV][gG],.archrc.json}';

/** The reminders of a document. They are neither underlined nor in the Problems view. */
interface Reminders extends DocumentParams {
  readonly reminders: readonly vscode.Diagnostic[];
}

/** Client of the language server, which starts on first use. */
export interface Server {
  /** Starts the server unless it is running. Never rejects: errors are shown and logged. */
  start(): Promise<void>;
  restart(): Promise<void>;
  /** Sends a request. Rejects when the server cannot start or does not respond. */
  request<M extends keyof Requests>(method: M, params: Requests[M][0], token?: vscode.CancellationToken): Promise<Requests[M][1]>;
  /** Sends a notification when the server is running. Does not start it. */
  notify(method: typeof VISIBILITY, params: VisibilityParams): void;
  readonly onChanged: vscode.Event<ChangedParams>;
  /** Fires when the verdicts of a document have changed without an edit. */
  readonly onVerdictsChanged: vscode.Event<DocumentParams>;
  readonly onReminders: vscode.Event<Reminders>;
  readonly onRemoved: vscode.Event<DocumentParams>;
  readonly onProgress: vscode.Event<ProgressParams>;
  /** Fires when the server is running again after an exit. Earlier requests must be sent again. */
  readonly onStarted: vscode.Event<void>;
  dispose(): void;
}

/** The server is not restarted after more than `MAX_RESTARTS` exits within `RESTART_PERIOD` milliseconds. */
const MAX_RESTARTS = 4;
const RESTART_PERIOD = 3 * 60_000;

/** `environment` returns the chosen environment, which each start of the server needs. */
export function createServer(extension: vscode.Uri, output: vscode.LogOutputChannel, environment: () => string | null): Server {
  const changed = new vscode.EventEmitter<ChangedParams>();
  const verdictsChanged = new vscode.EventEmitter<DocumentParams>();
  const reminded = new vscode.EventEmitter<Reminders>();
  const removed = new vscode.EventEmitter<DocumentParams>();
  const progress = new vscode.EventEmitter<ProgressParams>();
  const started = new vscode.EventEmitter<void>();
  const notes = new ClosedNotes();
  const actionCommands = new ActionCommands(vscode.commands);
  const exitTimes: number[] = [];
  let client: Promise<PlatformClient> | undefined;
  let disposed = false;
  let causeOfExit: (() => Promise<string>) | undefined;

  async function launch(): Promise<PlatformClient> {
    const { CloseAction, createClient, ErrorAction, State } = await platform().loadClient();
    const newClient = createClient(extension, {
      documentSelector: [{ language: 'arch' }],
      outputChannel: output,
      initializationOptions: (): ClientOptions => ({
        listsMetrics: true,
        explainsLatency: true,
        revealsStatements: true,
        previewsFixes: true,
        suggestsEdits: true,
        rehearses: platform().disk !== null,
        reportsVisibility: true,
        suggestCommand: 'editor.action.triggerSuggest',
        readsFiles: true,
        environment: environment(),
      }),
      markdown: { isTrusted: { enabledCommands: [METRICS_COMMAND, LATENCY_COMMAND, REHEARSE_COMMAND] } },
      synchronize: { fileEvents: vscode.workspace.createFileSystemWatcher(WATCHED_FILES) },
      middleware: {
        handleDiagnostics: (uri, diagnostics, next) => {
          const problems = diagnostics.filter((each) => !isReminder(each));
          notes.publish(uri, problems, next);
          reminded.fire({ uri: uri.toString(), reminders: diagnostics.filter(isReminder) });
        },
        provideCodeActions: async (document, range, context, token, next) => {
          const actions = await next(document, range, context, token);
          actionCommands.bind(actions ?? []);
          return actions;
        },
        provideInlayHints: (document, range, token, next) => (inlayHintsAreOn(document) ? next(document, range, token) : []),
      },
      errorHandler: {
        error: () => ({ action: ErrorAction.Continue }),
        closed: () => {
          if (disposed) return { action: CloseAction.DoNotRestart, handled: true };
          const willRestart = recordExit();
          void reportExit(willRestart);
          return { action: willRestart ? CloseAction.Restart : CloseAction.DoNotRestart, handled: true };
        },
      },
    });
    newClient.onRequest<unknown, unknown>(READ_FILE, readWorkspaceFile);
    newClient.onRequest<unknown, unknown>(READ_FOLDER, readWorkspaceFolder);
    newClient.onRequest<unknown, unknown>(LAYOUT_SCRIPT, () => readLayoutScript(extension));
    newClient.onNotification(CHANGED, (params: ChangedParams) => {
      changed.fire(params);
    });
    newClient.onNotification(VERDICTS_CHANGED, (params: DocumentParams) => {
      verdictsChanged.fire(params);
    });
    newClient.onNotification(REMOVED, (params: DocumentParams) => {
      removed.fire(params);
    });
    newClient.onNotification(PROGRESS, (params: ProgressParams) => {
      progress.fire(params);
    });
    newClient.onDidChangeState(({ newState }) => {
      if (newState === State.Stopped) notes.clear();
      if (newState !== State.Running) return;
      causeOfExit = newClient.watchExit?.();
      started.fire();
    });
    await newClient.start();
    return newClient;
  }

  /** Records an exit. Returns true when the server may be restarted. */
  function recordExit(): boolean {
    const now = Date.now();
    exitTimes.push(now);
    while (exitTimes[0] !== undefined && now - exitTimes[0] > RESTART_PERIOD) exitTimes.shift();
    return exitTimes.length <= MAX_RESTARTS;
  }

  async function reportExit(willRestart: boolean): Promise<void> {
    const cause = (await causeOfExit?.()) ?? 'its connection closed';
    output.error(`The language server ended: ${cause}.`);
    if (willRestart) {
      const chosen = await showWarning(`The Spandrel language server was restarted, because ${cause}.`, 'Show Output');
      if (chosen) output.show();
      return;
    }
    const message = `The Spandrel language server ended ${exitTimes.length} times within three minutes and was not restarted. The last time, ${cause}.`;
    const chosen = await showError(message, 'Restart', 'Show Output');
    if (chosen === 'Restart') await restart();
    if (chosen === 'Show Output') output.show();
  }

  function connect(): Promise<PlatformClient> {
    client ??= launch().catch((error: unknown) => {
      client = undefined;
      throw error;
    });
    return client;
  }

  async function start(): Promise<void> {
    try {
      await connect();
    } catch (error) {
      output.error(error instanceof Error ? error : String(error));
      const chosen = await showError(
        `The Spandrel language server could not be started: ${error instanceof Error ? error.message : String(error)}`,
        'Show Output',
      );
      if (chosen) output.show();
    }
  }

  async function restart(): Promise<void> {
    exitTimes.length = 0;
    if (!client) return start();
    await (await client).restart();
  }

  const settings = vscode.workspace.onDidChangeConfiguration(async (event) => {
    if (!event.affectsConfiguration('arch.inlayHints') || !client) return;
    const feature = (await client).getFeature('textDocument/inlayHint');
    const documents = new Set(
      vscode.window.visibleTextEditors.map((editor) => editor.document).filter((document) => document.languageId === 'arch'),
    );
    for (const document of documents) feature.getProvider(document)?.onDidChangeInlayHints.fire();
  });

  return {
    start,
    restart,
    request: async <M extends keyof Requests>(method: M, params: Requests[M][0], token?: vscode.CancellationToken) =>
      // An undefined token would be sent as a second parameter.
      (await connect()).sendRequest<Requests[M][1]>(method, params, ...(token ? ([token] as const) : [])),
    notify: (method, params) => {
      client
        ?.then((made) => (made.isRunning() ? made.sendNotification(method, params) : undefined))
        .catch((error: unknown) => {
          output.warn(`${method} could not be sent: ${error instanceof Error ? error.message : String(error)}`);
        });
    },
    onChanged: changed.event,
    onVerdictsChanged: verdictsChanged.event,
    onReminders: reminded.event,
    onRemoved: removed.event,
    onProgress: progress.event,
    onStarted: started.event,
    dispose: () => {
      disposed = true;
      settings.dispose();
      changed.dispose();
      verdictsChanged.dispose();
      reminded.dispose();
      notes.dispose();
      actionCommands.dispose();
      removed.dispose();
      progress.dispose();
      started.dispose();
      // A server that failed to start needs no stop.
      void client?.then(
        (made) => made.dispose(),
        () => undefined,
      );
    },
  };
}

function inlayHintsAreOn(document: vscode.TextDocument): boolean {
  return vscode.workspace.getConfiguration('arch', document).get('inlayHints.enabled', true);
}
