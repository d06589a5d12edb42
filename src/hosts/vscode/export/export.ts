import * as v from 'valibot';
import * as vscode from 'vscode';
import { writeExport, type WriteOptions, type WrittenExport } from '../../../api/write-export.js';
import { counted, shortList } from '../../../base/index.js';
import type { Comparison, Unfinished } from '../../../features/export/folder/folder.js';
import { describeReason, joinReasons, type ExportDecision } from '../../../features/export/judgement/gate.js';
import type { Change } from '../../../model/index.js';
import { EDIT, EXPORT } from '../../../protocol/designs.js';
import { fileName } from '../documents/documents.js';
import { configuredChoices } from './export-choices.js';
import { HOW_TO_RESOLVE, openConflicts } from './export-conflicts.js';
import { adoptionQuestion } from './export-adoption.js';
import { browse, pickFolder, rememberFolder, type Destination } from './export-destination.js';
import { designFile, exportFolder } from './export-folder.js';
import { judgeExport, warnAboutDeployment } from './export-judgement.js';
import { askAboutFiles, askAboutKeptSettings, askAboutRefusal } from './export-questions.js';
import { platform } from '../platform.js';
import type { Proposals } from '../documents/proposals.js';
import { toEdit } from '../connection/client-services.js';
import type { Server } from '../connection/server.js';
import type { Decisions, Exported } from '../../../features/export/index.js';
import { messageOf } from '../../../ui/controllers/services.js';
import { showError, showInformation, showProgress, showWarning } from '../notifications.js';

const TITLES = {
  terraform: 'Export to Terraform',
  cdk: 'Export to CDK',
  compose: 'Export to Docker Compose',
  kubernetes: 'Export to Kubernetes',
  monitoring: 'Export to Prometheus and Grafana',
  k6: 'Export to k6',
} as const;
export type Target = keyof typeof TITLES;

/**
 * Command argument of other extensions, key bindings and tasks. With a folder the command asks no questions: it writes the export, or
 * nothing when it is refused or a file is in conflict. The other fields are the options of `spandrel export`.
 */
const Argument = v.object({
  folder: v.custom<vscode.Uri>((value) => value instanceof vscode.Uri),
  system: v.optional(v.string()),
  acceptLoss: v.optional(v.array(v.string())),
  acceptMissing: v.optional(v.array(v.string())),
  acceptChange: v.optional(v.array(v.string())),
  keepData: v.optional(v.boolean()),
});

/** Result of an export. */
export interface ExportOutcome extends ExportDecision {
  readonly folder: vscode.Uri;
  readonly written: readonly string[];
  readonly unchanged: readonly string[];
  /** Files that the export could not merge, or that are not from Spandrel. */
  readonly conflicts: readonly string[];
}

export interface ExportServices {
  readonly server: Server;
  readonly proposals: Proposals;
  /** Opens the first obstacle in the list of a design. */
  readonly showObstacles: (design: vscode.Uri) => Promise<void>;
}

interface RunOptions extends WriteOptions {
  readonly decisions: Decisions;
  /** Leaves out the judgement. */
  readonly isDraft?: boolean;
}

/** Exports the design into a folder. Throws a `CancellationError` when the user cancels before the files are written. */
type Run = (folder: vscode.Uri, options: RunOptions) => Promise<WrittenExport>;

/** Asks for one of the formats that the palette does not list. */
export async function pickFormat(): Promise<Target | undefined> {
  const formats = [
    { target: 'compose', label: 'Docker Compose', description: 'the system on one machine' },
    { target: 'kubernetes', label: 'Kubernetes', description: 'manifests for a cluster' },
    { target: 'monitoring', label: 'Prometheus and Grafana', description: 'alerts and dashboards' },
    { target: 'k6', label: 'k6', description: 'a load test' },
  ] as const;
  return (await vscode.window.showQuickPick(formats, { title: 'Export to', matchOnDescription: true }))?.target;
}

/** Exports an architecture into a folder. Returns undefined when it has errors or the user cancels. */
export async function exportArchitecture(
  document: vscode.TextDocument,
  target: Target,
  argument: unknown,
  { server, proposals, showObstacles }: ExportServices,
): Promise<ExportOutcome | undefined> {
  const request = { uri: document.uri.toString(), target };
  // Errors in the design are reported before the folder is requested.
  const first = await server.request(EXPORT, { ...request, previous: null, decisions: {}, isDraft: true });
  if (!first.ok) {
    void showWarning(first.error);
    return undefined;
  }
  const parsedArgument = v.safeParse(Argument, argument);
  const part = parsedArgument.success ? parsedArgument.output : await pickSystem(target, first.systems ?? []);
  if (!part) return undefined;
  const { system } = part;
  const name = [target, system, first.environment].filter((each) => each !== undefined).join('-');
  const destination: Destination = { design: document.uri, name, title: TITLES[target] };
  const chosen = parsedArgument.success ? parsedArgument.output.folder : await pickFolder(destination);
  if (!chosen) return undefined;
  const adoption = adoptionQuestion();
  const run: Run = async (into, { decisions, isDraft, ...options }) => {
    const title = TITLES[target];
    const make = async (previous: string | null): Promise<Exported | Unfinished<Exported>> => {
      const params = { ...request, previous, decisions: { ...configuredChoices(document.uri, target), ...decisions }, system };
      const draft = await showProgress({ location: vscode.ProgressLocation.Window, title }, () =>
        server.request(EXPORT, { ...params, isDraft: true }),
      );
      if (!draft.ok) throw new Error(draft.error);
      const finish = async (isWritten: boolean): Promise<Exported> => {
        const judged = await judgeExport(server, params, isWritten ? `The files are in ${nameOf(into)}` : title);
        if (!judged && !isWritten) throw new vscode.CancellationError();
        if (!judged) void showWarning(`The files in ${nameOf(into)} were not judged. Export again to judge them.`);
        const all = (judged ?? draft).consequences ?? [];
        const show = target === 'terraform' || target === 'cdk' ? showObstacles.bind(null, document.uri) : null;
        if (!options.dryRun) warnAboutDeployment(all, show);
        return judged ?? draft;
      };
      return isDraft ? draft : { draft, finish };
    };
    const origin = {
      source: fileName(document.uri),
      design: designFile(document.uri, into),
      mayAdopt: parsedArgument.success ? undefined : adoption(into),
    };
    const written = await writeExport(exportFolder(into), platform().lockHolder, make, { ...options, ...origin });
    if (written.readmeWarning !== undefined) void showWarning(written.readmeWarning);
    return written;
  };
  try {
    if (parsedArgument.success) return await exportSilently(run, parsedArgument.output);
    const outcome = await exportWithQuestions(run, chosen, destination, { server, proposals }, {});
    if (outcome && outcome.written.length > 0) rememberFolder(destination, outcome.folder);
    return outcome;
  } catch (error) {
    if (error instanceof vscode.CancellationError) return undefined;
    throw error;
  }
}

/** Asks for the whole design or one of its systems. Undefined when the user cancels. */
async function pickSystem(target: Target, systems: readonly string[]): Promise<{ readonly system: string | undefined } | undefined> {
  const whole = { label: 'The whole design', system: undefined };
  if (systems.length === 0 || (target !== 'terraform' && target !== 'cdk')) return whole;
  const description = target === 'cdk' ? 'a construct for your VPC' : 'a module for your VPC';
  return vscode.window.showQuickPick([whole, ...systems.map((system) => ({ label: system, description, system }))], {
    title: TITLES[target],
    placeHolder: 'Select the whole design or one system',
  });
}

async function exportSilently(run: Run, argument: v.InferOutput<typeof Argument>): Promise<ExportOutcome> {
  const { folder, acceptLoss, acceptMissing, acceptChange, keepData } = argument;
  const result = await run(folder, { decisions: { acceptLoss, acceptMissing, acceptChange }, keepData });
  const reasons = joinReasons(result.decision.reasons).map(describeReason);
  if (reasons.length > 0) void showWarning(`Nothing was exported. ${reasons.join(' ').replaceAll('`', '')}`);
  if (result.isWritten) await showReadme(folder);
  return outcomeOf(folder, result);
}

async function exportWithQuestions(
  run: Run,
  folder: vscode.Uri,
  destination: Destination,
  services: Pick<ExportServices, 'server' | 'proposals'>,
  decisions: Decisions,
): Promise<ExportOutcome | undefined> {
  const again = (into: vscode.Uri, decided: Decisions): Promise<ExportOutcome | undefined> =>
    exportWithQuestions(run, into, destination, services, decided);
  const design = await vscode.workspace.openTextDocument(destination.design);
  const { version } = design;
  const draft = await run(folder, { decisions, dryRun: true, isDraft: true });
  if (draft.decision.outcome === 'refused') {
    const decided = await askAboutRefusal(draft.exported, draft.decision.reasons);
    if (!decided) return outcomeOf(folder, draft);
    if (!('changes' in decided)) return again(folder, withDecided(decisions, decided));
    // The changes have positions in the text of the draft.
    if (design.version === version) await applyChanges(services.server, design.uri, decided.changes);
    return again(folder, decisions);
  }
  const preview = await run(folder, { decisions, dryRun: true });
  if (preview.decision.outcome === 'refused') return again(folder, decisions);
  const answer = await askAboutFiles(nameOf(folder), preview.comparison, (paths) => {
    const texts = new Map([...preview.exported.files, ...preview.comparison.write].map(({ path, text }) => [path, text]));
    return services.proposals.show(
      destination.title,
      folder,
      paths.map((path) => ({ path, text: texts.get(path) ?? '' })),
    );
  });
  if (answer === 'resolve') await openConflicts(folder, preview.comparison);
  if (answer === undefined || answer === 'resolve') return outcomeOf(folder, preview);
  if (answer === 'another folder') {
    const other = await browse(folder, destination);
    return other && again(other, {});
  }
  // The design and the files can change while a question is open. The answers do not cover new refusals and conflicts.
  const before = activeText();
  const result = await run(folder, { decisions, force: answer === 'overwrite', markers: answer === 'merge' });
  const { exported, comparison, isWritten } = result;
  if (!isWritten) return again(folder, decisions);
  await showResult(folder, exported, comparison, activeText() !== before);
  // The command ends without an answer to this notification.
  void askAboutKeptSettings(exported)
    .then((later) => later && again(folder, withDecided(decisions, later)))
    .catch((error: unknown) => (error instanceof vscode.CancellationError ? undefined : showError(messageOf(error))));
  return outcomeOf(folder, result);
}

async function applyChanges(server: Server, design: vscode.Uri, changes: readonly Change[]): Promise<void> {
  const result = await server.request(EDIT, { uri: design.toString(), change: { edit: 'fix', changes } });
  if (!result.ok) throw new Error(result.error);
  if (!(await vscode.workspace.applyEdit(toEdit(result.edit)))) throw new Error(`${fileName(design)} could not be edited.`);
}

function withDecided(decisions: Decisions, decided: Decisions): Decisions {
  const lists = (['acceptLoss', 'acceptMissing', 'acceptChange', 'notDeployed'] as const).map(
    (name) => [name, [...(decisions[name] ?? []), ...(decided[name] ?? [])]] as const,
  );
  return { ...decisions, ...Object.fromEntries(lists) };
}

/** Changes when the user types or goes to another design. */
function activeText(): string {
  const document = vscode.window.activeTextEditor?.document;
  return document?.languageId === 'arch' ? `${document.uri.toString()} ${document.version}` : '';
}

const OPEN_README = 'Open README';

/** The README takes the focus, so a user who `isWorking` gets a button for it. */
async function showResult(
  folder: vscode.Uri,
  { consequences = [], omissions = [], verdict }: Exported,
  comparison: Comparison,
  isWorking: boolean,
): Promise<void> {
  if (comparison.marked.length > 0) {
    await openConflicts(folder, comparison);
    void showWarning(`${summary(folder, comparison)} ${HOW_TO_RESOLVE}`);
    return;
  }
  if (!isWorking) await showReadme(folder);
  const buttons = [...(isWorking ? [OPEN_README] : []), ...(vscode.workspace.getWorkspaceFolder(folder) ? ['Reveal in Explorer'] : [])];
  const cost = consequences.flatMap(({ about, message }) => (about === 'cost' ? message.replaceAll('`', '') : []));
  const incomplete = [...new Set(omissions.map(({ component }) => component))];
  const lacking = incomplete.length > 0 ? `The export leaves out all or a part of ${shortList(incomplete)}.` : [];
  const sentences = [summary(folder, comparison), lacking, verdict ?? [], cost].flat();
  void showInformation(sentences.join(' '), ...buttons).then(async (answer) => {
    if (answer === OPEN_README) await showReadme(folder);
    else if (answer) await vscode.commands.executeCommand('revealInExplorer', folder);
  });
}

async function showReadme(folder: vscode.Uri): Promise<void> {
  await vscode.commands.executeCommand('markdown.showPreview', vscode.Uri.joinPath(folder, 'README.md'));
}

function outcomeOf(folder: vscode.Uri, { comparison, decision, isWritten }: WrittenExport): ExportOutcome {
  const { write, unchanged, conflicts, marked } = comparison;
  const written = isWritten ? write.map(({ path }) => path) : [];
  return { ...decision, folder, written, unchanged, conflicts: [...conflicts, ...marked].map(({ path }) => path) };
}

function summary(folder: vscode.Uri, { write, merged, marked, unchanged, stale }: Comparison): string {
  const parts = [`${counted(write.length, 'file')} written to ${nameOf(folder)}`];
  if (merged.length > 0) parts.push(`${merged.length} merged with your edits`);
  if (marked.length > 0) parts.push(`${marked.length} with conflicts`);
  if (unchanged.length > 0) parts.push(`${unchanged.length} unchanged`);
  const staleFiles = stale.map(({ path }) => path).join(', ');
  return `${parts.join(', ')}.${stale.length > 0 ? ` No longer part of the export: ${staleFiles}.` : ''}`;
}

/** The path of a folder within the workspace. */
function nameOf(folder: vscode.Uri): string {
  const isRoot = vscode.workspace.getWorkspaceFolder(folder)?.uri.path === folder.path;
  return isRoot ? fileName(folder) : vscode.workspace.asRelativePath(folder);
}
