import * as vscode from 'vscode';
import { contentsText } from '../../../model/shared-files.js';
import { linkedFiles, siteAddress, writeLink } from '../../../features/report/design-link.js';
import { DESIGN_FILES } from '../../../protocol/designs.js';
import type { Server } from '../connection/server.js';
import { showError, showInformation } from '../notifications.js';

const NO_SITE =
  'A link needs the address of a playground. `npm run site` in the source of Spandrel builds one, for any static web server or for GitHub Pages. Enter its address in the setting arch.playground.address.';
const WRONG_SITE = 'The setting arch.playground.address is not an address that starts with https:, http: or file:.';

/** Copies a link that opens the design in the playground. */
export async function copyLink(document: vscode.TextDocument, server: Server): Promise<void> {
  const setting = vscode.workspace.getConfiguration('arch.playground', document).get<unknown>('address');
  const written = typeof setting === 'string' ? setting.trim() : '';
  const site = siteAddress(written);
  if (site === null) {
    void showInformation(written === '' ? NO_SITE : WRONG_SITE, 'Open Setting').then(async (chosen) => {
      if (chosen) await vscode.commands.executeCommand('workbench.action.openSettings', 'arch.playground.address');
    });
    return;
  }
  const { files, contents, environment } = await server.request(DESIGN_FILES, { uri: document.uri.toString() });
  const [design, ...others] = linkedFiles(files);
  const link = design
    ? await writeLink({ files: [design, ...others], environment })
    : { error: 'The language server has not read the file.' };
  if ('error' in link) return void showError(`No link was copied. ${link.error}`);
  await vscode.env.clipboard.writeText(`${site}#${link.fragment}`);
  void showInformation(`Copied a link to ${site}. ${contentsText('It', contents)} Everyone with the link can read it.`);
}
