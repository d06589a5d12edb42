import { appendFile } from 'node:fs/promises';
import { errorText } from '../../files/error-text.js';
import { reviewText, worstFirst } from '../../review/index.js';
import { CommandError, EXIT, type Host } from '../host.js';
import type { Terminal } from '../output/terminal.js';
import { changesSince, presentFiles } from '../review/changes.js';
import { keepComment } from '../review/comment.js';
import { pullRequestOf, type PullRequest } from '../review/platforms.js';
import { commentOf, exitOf, policyOf, reviewAll, type ReviewSettings } from '../review/reviews.js';
import { VERSION } from '../version.js';
import { check } from './check.js';

export interface CiOptions extends ReviewSettings {
  /** False with `--no-comment`. */
  readonly comment: boolean;
  readonly name: string;
  readonly baseline?: string;
}

/** `spandrel ci`: checks the designs, compares them with the base of the pull request, and keeps one comment up to date. */
export async function ci(given: readonly string[], options: CiOptions, host: Host, terminal: Terminal): Promise<number> {
  const policy = policyOf(options);
  if (!/^\w+(?:[ ./-]\w+)*$/.test(options.name))
    throw new CommandError('--name takes letters and digits, with single spaces, dots, slashes or hyphens');
  const names = given.length > 0 ? given : ['.'];
  const request = await pullRequestOf(host);
  const changes = request && (await changesSince(await request.base(), names, host));
  // The comparison has rejected names without files, unless the pull request deletes those.
  const files = await presentFiles(names, () => changes !== null, host);
  const { baseline } = options;
  const settings = { format: host.env.GITHUB_ACTIONS === 'true' ? 'github' : 'text', ...(baseline !== undefined && { baseline }) };
  const checked = files.length > 0 ? await check(files, settings, host, terminal, VERSION) : EXIT.fine;
  if (!request || !changes) {
    terminal.note('This job does not run for a pull request or a merge request, so nothing is compared.');
    return checked;
  }
  const all = await reviewAll(changes, options, host, terminal);
  for (const { review } of worstFirst(all)) terminal.line(`\n${withoutCommands(reviewText(review, terminal).trimEnd())}`);
  const comment = commentOf(all);
  await addSummary(comment, host);
  const exit = exitOf(all, policy, terminal);
  if (options.comment) await publish(request, options.name, comment, terminal);
  return checked === EXIT.fine ? exit : checked;
}

/** GitHub obeys a line of the log that starts with `::`, and `##[` anywhere in it. */
function withoutCommands(text: string): string {
  return text.replace(/^([^\S\n]*):(?=:)/gm, '$1: ').replaceAll('##[', '## [');
}

/** GitHub shows this file on the page of the job, also when the job may not comment. */
async function addSummary(comment: string, { env: { GITHUB_STEP_SUMMARY: file = '' } }: Host): Promise<void> {
  if (file === '' || comment === '') return;
  await appendFile(file, comment).catch((error: unknown) => {
    throw new CommandError(`the file of GITHUB_STEP_SUMMARY ${errorText(error)}`);
  });
}

async function publish({ thread }: PullRequest, name: string, comment: string, terminal: Terminal): Promise<void> {
  if ('missing' in thread) {
    terminal.error(`spandrel: the comment was not written: ${thread.missing} is not set`);
    return;
  }
  const outcome = await keepComment(thread, name, comment);
  if (outcome === 'refused') terminal.error(`spandrel: the comment was not written: ${thread.permission}`);
  else terminal.note(`Comment: ${outcome}.`);
}
