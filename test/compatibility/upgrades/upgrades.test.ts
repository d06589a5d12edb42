import { describe, expect, test } from 'vitest';
import { deployedDesign } from '../../../src/catalogue/aws-plan/deployed/design.js';
import { callsIn } from '../../../src/catalogue/contracts/call-graph.js';
import { judgeDeployed } from '../../../src/api/export-judgement.js';
import { draftOf, MANIFEST, reconcile, type Decisions } from '../../../src/features/export/index.js';
import { withTexts } from '../../../src/features/export/folder/manifest.js';
import { design } from '../../features/export/design.js';
import { recordOf, RELEASES } from './folders.js';
import { weakenings } from './weakenings.js';

const TOOLS = ['terraform', 'cdk'] as const;
type Tool = (typeof TOOLS)[number];

/** The release that exported the defaults of its simulator. */
const UNSAFE = '0.2-2922a3a5';

function folderOf(release: string, tool: Tool) {
  const record = recordOf(release);
  const files = new Map(Object.entries(record[tool]!));
  return {
    files,
    text: record.design,
    code: () => [...files].flatMap(([file, text]) => (/\.tf$|stack\.ts$/.test(file) ? text.replace(/ +/g, ' ') : [])).join('\n'),
    edit: (file: string, from: string | RegExp, to: string) => files.set(file, files.get(file)!.replace(from, to)),
    async exportAgain(edit = (text: string) => text, decisions: Decisions = {}) {
      const architecture = await design(edit(record.design), 'library.arch');
      const { exported, plan } = draftOf(architecture, tool, withTexts(files.get(MANIFEST)!, files), decisions);
      const { write, manifest, conflicts, isNew } = reconcile(exported.files, files.get(MANIFEST)!, files, { kept: exported.kept });
      expect([conflicts, exported.losses]).toEqual([[], []]);
      for (const file of [...write, manifest]) files.set(file.path, file.text);
      const warnings = exported.warnings.map(({ component, message }) => `${component}: ${message}`).join('\n');
      return { architecture, plan: plan!, isNew, warnings, notes: exported.notes.join('\n'), behaviour: exported.kept!.behaviour };
    },
  };
}

describe.each(TOOLS)('A folder of %s', (tool) => {
  test.each(RELEASES)('from %s keeps its stores and protections, also at the second export', async (release) => {
    const folder = folderOf(release, tool);
    const before = new Map(folder.files);
    const { warnings } = await folder.exportAgain();
    // That release sent `/NAME/*` to each target, also to one whose routes name other paths.
    const closed = release === '0.2' ? ['/scans', '/loans'] : [];
    expect(weakenings(before, folder.files).sort()).toEqual(closed.map((path) => `${path} has no route`).sort());
    for (const path of closed) expect(warnings).toContain(`write a flow to \`${path.slice(1)}\` with \`route: "${path}/*"\``);
    const batches = folder.code().match(/(?<=batch_size = |batchSize: )\d+/g);
    expect(batches).toEqual(release >= UNSAFE ? ['1', '1'] : ['10', '100']);
    expect(folder.code()).toMatch(/(?:threshold(?: =|:)|OldestMessage:Maximum', '>',) 1800\b/);
    const second = await folder.exportAgain();
    expect(second.isNew).toBe(false);
    expect(second.warnings).not.toMatch(/ changes |no longer/);
  });

  test('that a release has weakened fails the comparison', () => {
    const found = weakenings(folderOf('0.2', tool).files, folderOf(UNSAFE, tool).files).join('\n');
    for (const part of [
      '1000 in place of 5',
      '60 in place of 360',
      '10000 in place of 50',
      '9999 in place of 10',
      '/loans has no route',
      'a function gains',
    ])
      expect(found).toContain(part);
    expect(found).toMatch(/gains (?:SizeRestrictions_BODY|allowLargeBodies)/);
    const { files } = folderOf('0.2', tool);
    const renamed = new Map([...files].map(([file, text]) => [file, text.replaceAll('titles_db', 'other')]));
    expect(weakenings(files, renamed).join()).toContain('is replaced');
  });

  test('with unsafe values gets safe ones, and its README keeps the warnings', async () => {
    const folder = folderOf(UNSAFE, tool);
    const { warnings, architecture, plan } = await folder.exportAgain();
    expect((await folder.exportAgain((text) => text.replace('replicas: 2', 'replicas: 3'))).notes).toContain('README.md lists');
    for (const change of [
      /jobs.* from 1000 to 5/,
      /jobs.* from 60( s)? to 360/,
      /jobs.* from 300 to 1800/,
      /door.* from 10000 to 120/,
      /counter.* from 9999 to 10/,
    ])
      for (const text of [warnings, folder.files.get('README.md')]) expect(text).toMatch(change);
    // The function may rely on its lack of retries.
    expect(callsIn(deployedDesign(architecture, plan).architecture.flows.at(-1)!)[0]!.options.retries).toBe(0);
  });

  test('names its kept values, and warns of none of them as a change', async () => {
    const { behaviour, notes, warnings } = await folderOf('0.2', tool).exportAgain();
    expect(behaviour).toEqual([
      'counter.partial_failures=off',
      'counter.stream_batch=100',
      'door.preflights=off',
      'door.throttle=50',
      'front.large_bodies=blocked',
      'front.preflights=off',
      'letters.partial_failures=off',
      'letters.queue_batch=10',
      'pages.tmp=disk',
      'printer.tmp=disk',
      'prints.visibility_timeout=180',
      'scans.tmp=disk',
      'site.default_target=covers',
      'site.host=origin',
    ]);
    for (const entry of behaviour!) expect(notes).toContain(`delete \`${entry}\``);
    expect(warnings).toMatch(/^door: .*POST \/borrow/m);
    // Only the corrections of two defaults remain.
    const sentences = (warnings.match(/^(?:jobs|letters|prints|reminders|library): .*/gm) ?? []).flatMap((line) => line.split('. '));
    expect(sentences.map((each) => /(\w+)` from unset to \S+$/.exec(each)?.[1])).toEqual(
      tool === 'terraform' ? ['SourceAccount', ...Array<string>(4).fill('max_message_size')] : [],
    );
  });
});

// Commit 2922a3a5 already left out the security groups that the functions of earlier ones had.
test('An empty folder takes the state and the variables of 2922a3a5', async () => {
  const { files, text } = folderOf('0.2-2922a3a5', 'terraform');
  const { exported } = draftOf(await design(text, 'library.arch'), 'terraform', null, { terraform: {} });
  const rootOf = (all: readonly (readonly [string, string])[]): string =>
    all.flatMap(([file, code]) => (/^[^/]+\.tf$/.test(file) ? code : [])).join('');
  const root = rootOf(exported.files.map((file) => [file.path, file.text]));
  const lost = [...rootOf([...files]).matchAll(/^(?:resource|variable|output|module) "(\w+)"(?: "(\w+)")?/gm)].filter(
    ([block, type, label]) => !root.includes(block) && !new RegExp(`from = ${type}\\.${label}\\b`).test(root),
  );
  expect(lost.map(([block]) => block)).toEqual([]);
});

describe('A kept value', () => {
  test('yields to a written one, and does not return', async () => {
    const folder = folderOf('0.2', 'terraform');
    await folder.exportAgain();
    const { warnings } = await folder.exportAgain((text) =>
      text.replace('prints {', '$& visibility_timeout: 45s ').replace('50/s per', '500/s per'),
    );
    expect(warnings).not.toContain(' changes ');
    for (const line of ['visibility_timeout_seconds = 45\n', 'throttling_rate_limit = 500\n']) expect(folder.code()).toContain(line);
    expect((await folder.exportAgain()).behaviour!.join()).not.toMatch(/visibility|throttle/);
  });

  test('ends when its entry is deleted or invalid, or was never deployed', async () => {
    const folder = folderOf('0.2', 'terraform');
    expect((await folder.exportAgain(undefined, { notDeployed: ['counter'] })).behaviour!.join()).not.toContain('counter');
    folder.edit(MANIFEST, '"door.throttle=50",', '');
    folder.edit(MANIFEST, '"letters.queue_batch=10"', '"letters.queue_batch=many"');
    const { warnings } = await folder.exportAgain();
    expect(warnings).toContain('throttling_rate_limit` from 50 to');
    expect(warnings).toContain('`batch_size` from 10 to 1.');
  });

  test('stays when its component is renamed', async () => {
    const folder = folderOf('0.2', 'terraform');
    const { behaviour } = await folder.exportAgain();
    expect((await folder.exportAgain((text) => text.replaceAll('letters', 'mail').replaceAll('loans', 'lending'))).behaviour).toEqual(
      behaviour,
    );
  });

  test('is judged as deployed', async () => {
    const { warnings, architecture, plan } = await folderOf('0.2', 'terraform').exportAgain((text) => text.replace('30/s', '125/s'));
    expect(warnings).toContain('door: Its kept throttle of 50/s is below its peak load');
    // 100 requests per second reach the gateway.
    expect((await judgeDeployed(architecture, plan)).consequences.map(({ message }) => message).join('\n')).toMatch(
      /availability of `look`.* 50% as deployed/,
    );
  });
});

test('An edit of a file of version 0.1 is no change of the export', async () => {
  const folder = folderOf('0.1', 'terraform');
  folder.edit('data.tf', /(?<=backup_retention_period += )\d+/, '35');
  expect((await folder.exportAgain()).warnings).not.toContain('backup_retention_period');
});

test.each(['', '{[('.repeat(5000), 'resource "a" "b" { c = "${'])(
  'A missing or damaged earlier text gives a warning (%#)',
  async (text) => {
    const { files } = folderOf('0.1', 'terraform');
    const manifest = withTexts(files.get(MANIFEST)!, new Map(text === '' ? [] : [['messaging.tf', text]]));
    const { warnings } = draftOf(await design('architecture library  message_queue jobs { engine: sqs }'), 'terraform', manifest).exported;
    expect(warnings.map(({ message }) => message).join()).toMatch(
      text === '' ? /is not known: .*`messaging.tf`/ : '`aws_sqs_queue.jobs` is new',
    );
  },
);
