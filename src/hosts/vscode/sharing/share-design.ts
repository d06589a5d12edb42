import * as vscode from 'vscode';
import { contentsText } from '../../../model/shared-files.js';
import { interactivePage } from '../../../ui/shared-page/write.js';
import { DESIGN_FILES, type FromPanel, type StoredRun } from '../../../protocol/designs.js';
import type { PanelServices } from '../connection/client-services.js';
import { fileName } from '../documents/documents.js';
import { pickBeside } from '../diagram/picture.js';
import { inputsOf, save } from '../documents/save.js';
import { showInformation } from '../notifications.js';

export interface ShareServices extends PanelServices {
  /** The version of the extension. */
  readonly version: string;
  /** The runs of this window, newest first. */
  readonly runs: () => readonly StoredRun[];
}

/** Asks for a file, and saves a design as an interactive page, with the latest run of each scenario of its current text. */
export async function shareDesign(
  uri: vscode.Uri,
  { picture, start, edges }: FromPanel & { readonly type: 'share' },
  { extension, version, connection, runs }: ShareServices,
): Promise<void> {
  const { design, contents, ...source } = await connection.request(DESIGN_FILES, { uri: uri.toString() });
  if (!design) throw new Error(`${fileName(uri)} has errors.`);
  const target = await pickBeside(uri, 'html', 'Interactive page', 'Share as a Page That Contains the Text of the Design');
  if (!target) return;
  const current = runs()
    .filter((run) => run.uri === uri.toString() && run.design?.hash === design.hash)
    .filter(({ results }, index, all) => all.findIndex((each) => each.results.scenario === results.scenario) === index);
  const read = async (path: string): Promise<string> =>
    new TextDecoder().decode(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, 'dist', path)));
  await save(
    target,
    await interactivePage({ design: { ...source, ...design, uri: uri.toString(), runs: current, start, edges }, picture, version }, read),
    await inputsOf(uri, connection),
  );
  void showInformation(contentsText(fileName(target), contents));
}
