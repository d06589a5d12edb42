import { beforeEach, describe, expect, test } from 'vitest';
import { CancellationTokenSource, type CompletionList, type Hover, type InlayHint, type TextEdit } from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { OBJECTIVES, type ObjectivesResult } from '../../../src/protocol/confirmation.js';
import * as protocol from '../../../src/protocol/designs.js';
import { isHarmfulCell } from '../../../src/features/risks/table/fault-table.js';
import { TRIAL, type TrialResult } from '../../../src/protocol/list.js';
import { ADD_SCENARIO, RISK_FIX, type RiskFixResult } from '../../../src/protocol/risks.js';
import { RETRY_STORM } from '../../features/risks/weaknesses/designs.js';
import type { Client } from './client.js';
import { serverInProcess } from './in-process.js';
import { QUEUE, serverBundles, SHOP } from './process.js';
import { sharedServer } from './shared-server.js';
import { independentRuns } from '../../support/independent-runs.js';

independentRuns();

const { server } = serverBundles();
const { shared, newFile } = sharedServer(server);
let client: Client;
let file: string;
beforeEach(() => {
  file = newFile();
});

describe('a language server process', () => {
  test('publishes findings, and answers completion, hover, inlay hints and quick fixes', async () => {
    client = await shared();
    const text = 'users u { rate: 80/s }\ncache c { engine: redis }\napp_server a { time: exponential(10ms) }\nu -> a -> c\n';
    await client.open(file, text);
    const finding = client.diagnostics(file).find(({ code }) => code === 'cache/no-ttl');
    expect(finding?.message).toContain('c ');
    expect(finding?.codeDescription?.href).toContain('cache/no-ttl');
    if (!finding) return;

    const explained = await client.ask<string>(protocol.LIBRARY_TEXT, { uri: finding.codeDescription?.href });
    expect(explained).toContain('# cache/no-ttl');

    const list = await client.ask<CompletionList>('textDocument/completion', {
      textDocument: { uri: file },
      position: { line: 1, character: 10 },
    });
    expect(list.items.map(({ label }) => label)).toContain('eviction');

    const hover = await client.ask<Hover>('textDocument/hover', { textDocument: { uri: file }, position: { line: 2, character: 11 } });
    expect((hover.contents as { value: string }).value).toContain('| utilisation | 80');

    const range = { start: { line: 0, character: 0 }, end: { line: 9, character: 0 } };
    const hints = await client.ask<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri: file }, range });
    expect(hints.find(({ position }) => position.line === 2)?.label).toContain('80%');

    const [action] = await client.actions(file, finding);
    const edits: TextEdit[] = action?.edit?.changes?.[file] ?? [];
    const repaired = TextDocument.applyEdits(TextDocument.create(file, 'arch', 0, text), edits);
    await client.change(file, repaired);
    expect(client.diagnostics(file).map(({ code }) => code)).not.toContain('cache/no-ttl');
  });

  test('the hint of an unknown expectation starts a simulation', async () => {
    client = await shared();
    await client.open(file, 'users u { rate: 120/s }\napp_server s { time: 10ms  codel: { } }\nflow f { u -> s }\nexpect mean(f) < 1s\n');
    const range = { start: { line: 3, character: 0 }, end: { line: 4, character: 0 } };
    const [hint] = await client.ask<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri: file }, range });
    expect(hint?.label).toMatchObject([
      { value: '? not known · ' },
      { value: 'simulate', command: { command: 'arch.runSimulation', arguments: [{ uri: file, scenario: null }] } },
    ]);
  });

  test('a failing expectation is a warning at its line, and the verdicts of a text with errors are withheld', async () => {
    client = await shared();
    const text = `${QUEUE}expect utilisation(a) < 70%\nexpect utilisation(a) > 0%\n`;
    const line = QUEUE.split('\n').length - 1;
    await client.open(file, text);
    const failing = client.diagnostics(file).filter(({ code }) => code === 'expectation/fails');
    expect(failing).toMatchObject([
      {
        severity: 2,
        message: 'utilisation(a) is 80%, above 70%: flow default causes 100% of the work of a (80/s × 10ms), on 1 replica',
        range: { start: { line } },
      },
    ]);
    const ask = (): Promise<ObjectivesResult> => client.ask(OBJECTIVES, { uri: file });
    expect((await ask()).objectives).toMatchObject([
      { verdict: 'holds' },
      { verdict: 'fails', line: line + 1, sentence: '✗ utilisation(a) is 80%, above 70%' },
      { verdict: 'holds' },
    ]);
    await client.change(file, `${text}a -> nobody\n`);
    expect(await ask()).toEqual({ errors: 1, hash: null, objectives: [], scenarios: [], isPending: false });
    expect(client.diagnostics(file).map(({ code }) => code)).not.toContain('expectation/fails');
  });

  test('a client with a preview gets a command for a fix that costs money, and its facts on request', async () => {
    const editor = await serverInProcess({ initializationOptions: { previewsFixes: true } });
    await editor.write(file, 'users u { rate: 100/s }\napp_server a { replicas: 2  time: 70ms }\nu -> a\n');
    const finding = editor.diagnostics(file).find(({ code }) => code === 'load/overload') ?? expect.unreachable();
    const actions = await editor.actions(file, finding);
    for (const name of ['Size for this load', 'replicas: 10']) {
      const { edit, command } = actions.find(({ title }) => title.includes(name)) ?? expect.unreachable();
      expect([edit, command?.command]).toEqual([undefined, 'arch.previewFix']);
      expect(await editor.connection.sendRequest('arch/fixPreview', command?.arguments?.[0])).toMatchObject({
        previews: [
          {
            edit: { changes: { [file]: [{ newText: '10' }] } },
            summary: expect.arrayContaining([expect.stringContaining('Price: +$288/mo')]),
          },
        ],
      });
    }
  });

  test('a fix that adds a component names the command that shows it, for a client that has the command', async () => {
    const editor = await serverInProcess({ initializationOptions: { revealsStatements: true } });
    await editor.write(file, 'app_server s\nmessage_queue q\nworker w\ns -> q\nq -> w\nusers u { rate: 1/s }\nu -> s\n');
    const finding = editor.diagnostics(file).find(({ code }) => code === 'queue/no-dead-letter') ?? expect.unreachable();
    const action = (await editor.actions(file, finding)).find(({ title }) => title.includes('q_dead'));
    expect(action?.command).toMatchObject({
      command: protocol.REVEAL_COMMAND,
      arguments: [{ uri: file, line: 'message_queue q_dead { in: q  engine: kafka }' }],
    });
  });

  test('solves a large design in the background; until then, the old findings move with the text', async () => {
    client = await shared();
    const calls = Array.from({ length: 60 }, (_, index) => `app_server a${index} { replicas: 2 }\nu -> a${index}`).join('\n');
    const text = `users u { rate: 80/s }\ncache c { engine: redis }\n${calls}\na0 -> c\n`;
    const ofDesign = () => client.diagnostics(file).find(({ code }) => code === 'cache/no-ttl');
    await client.open(file, text);
    await client.until(() => ofDesign() !== undefined, 'the findings of the design');
    expect(ofDesign()?.range.start.line).toBe(1);

    await client.change(file, `// Moved\n${text}`);
    expect(ofDesign()?.range.start.line).toBe(2);
    const hints = await client.ask<InlayHint[]>('textDocument/inlayHint', {
      textDocument: { uri: file },
      range: { start: { line: 0, character: 0 }, end: { line: 4, character: 0 } },
    });
    expect(hints.length).toBeGreaterThan(0);

    await client.change(file, text.replace('engine: redis', 'ttl: 5m'));
    await client.until(() => ofDesign() === undefined, 'the finding to go');

    const isUncalled = () => JSON.stringify(client.diagnostics(file)).includes('No component calls idle');
    await client.change(file, `${text}app_server idle\n`);
    await client.until(isUncalled, 'the finding of the new component');
    await client.change(file, `${text}app_server idle\nu -> idle\nexpect p99(nothing) < 1s\n`);
    await client.until(() => !isUncalled(), 'the finding to go in spite of an error');
    expect(ofDesign()).toBeDefined();
  });

  test('an incomplete statement keeps the findings of the design and the metrics of other components', async () => {
    client = await shared();
    const text = 'users u { rate: 80/s }\napp_server a\ncache c { engine: redis }\nu -> a -> c\n';
    const codes = () => client.diagnostics(file).map(({ code, range }) => `${String(code)} ${range.start.line}`);
    await client.open(file, text);
    await client.until(() => codes().includes('cache/no-ttl 2'), 'the findings of the design');

    await client.change(file, text.replace('app_server a', 'app_server a { time: 5GiB }\ndataset'));
    expect(codes()).toEqual(expect.arrayContaining(['wrong-dimension 1', 'syntax 2', 'cache/no-ttl 3']));
  });

  test('a finding disappears after a fix elsewhere, when the design has been solved again', { tags: 'release' }, async () => {
    client = await shared();
    const calls = Array.from({ length: 60 }, (_, index) => `app_server a${index} { replicas: 2 }\nu -> a${index}`).join('\n');
    const text = `users u { rate: 80/s }\napp_server slow { time: exponential(20ms) }\n${calls}\nu -> slow\n`;
    const overload = () => client.diagnostics(file).find(({ code }) => code === 'load/overload');
    await client.open(file, text);
    await client.until(() => overload() !== undefined, 'the findings of the design');
    expect(overload()?.range.start.line).toBe(1);

    const calmer = text.replace('rate: 80/s', 'rate: 20/s');
    await client.change(file, calmer);
    await client.until(() => overload() === undefined, 'the finding to go');

    // The final findings equal those of a newly opened text.
    const other = 'file:///design/other.arch';
    await client.open(other, calmer);
    const said = (uri: string) => client.diagnostics(uri).map(({ code, message, range }) => ({ code, message, range }));
    await client.ask(protocol.DIAGRAM, { uri: other, view: null });
    await client.until(() => JSON.stringify(said(other)) === JSON.stringify(said(file)), 'the same findings');
    expect(said(file).length).toBeGreaterThan(0);
  });

  test('translates an edit of the diagram to text, and rejects it while the text has errors', async () => {
    client = await shared();
    await client.open(file, QUEUE);
    const palette = await client.ask<protocol.PaletteResult>(protocol.PALETTE, { uri: file });
    expect(palette.kinds.find(({ name }) => name === 'cache')).toMatchObject({ family: 'data', icon: 'cache' });
    expect(palette.kinds.map(({ name }) => name)).not.toContain('component');
    // The implicit flow of connections is not in the text, so no step can be added to it.
    expect(palette.flows).toEqual([]);

    const details = await client.ask<protocol.Details>(protocol.DETAILS, { uri: file, component: 'a' });
    expect(details.properties[0]).toMatchObject({ name: 'time', written: 'exponential(10ms)' });
    expect(details.properties.find(({ name }) => name === 'replicas')).toMatchObject({ written: null, default: '1' });
    expect(details.metrics.find(({ name }) => name === 'utilisation')?.text).toBe('80%');
    expect(await client.ask(protocol.DETAILS, { uri: file, component: 'nobody' })).toBeNull();

    const ask = (change: protocol.EditParams['change']): Promise<protocol.EditResult> => client.ask(protocol.EDIT, { uri: file, change });
    const added = await ask({ edit: 'add', kind: 'cache', place: null, after: 'a' });
    expect(
      added.ok && TextDocument.applyEdits(TextDocument.create(file, 'arch', 0, QUEUE), [...(added.edit.changes?.[file] ?? [])]),
    ).toContain('app_server a { time: exponential(10ms) }\ncache new_cache\n');
    expect(await ask({ edit: 'delete', component: 'nobody' })).toEqual({ ok: false, error: 'nobody is no longer in the text.' });
    await client.change(file, `${QUEUE}{{{`);
    expect(await ask({ edit: 'delete', component: 'a' })).toMatchObject({ ok: false });
  });

  test('keeps the diagram during a syntax error, and draws the valid part of a text with a wrong name', async () => {
    client = await shared();
    const ask = (): Promise<protocol.DiagramResult> => client.ask(protocol.DIAGRAM, { uri: file, view: null });
    await client.open(file, '{');
    expect(await ask()).toMatchObject({ graph: null, stale: false, errors: [{ place: { uri: file } }] });
    await client.change(file, QUEUE);
    const good = await ask();
    expect(good.graph?.nodes.map(({ id }) => id)).toEqual(['u', 'a']);
    expect(good.graph?.edges).toHaveLength(1);
    expect(good.stale).toBe(false);
    await client.change(file, `${QUEUE}cache {`);
    expect(await ask()).toEqual({ ...good, stale: true, errors: expect.arrayContaining([expect.anything()]) as unknown });
    // An exported picture contains its source text.
    expect(await client.ask(protocol.SOURCE, { uri: file })).toBe(QUEUE);
    await client.change(file, QUEUE.replace('80/s', '40/s'));
    const other = await ask();
    expect(other.stale).toBe(false);
    expect(other.hash).not.toBe(good.hash);
    expect(client.changes.filter(({ uri }) => uri === file)).toHaveLength(4);

    // A text with a wrong name is drawn and solved as far as it is valid, and is neither run nor exported.
    await client.change(file, `${QUEUE}cache c { in: nowhere }\nexpect utilisation(a) < 90%\n`);
    const partial = await ask();
    const place = { uri: file, range: { start: { line: QUEUE.split('\n').length - 1 } } };
    expect(partial).toMatchObject({ stale: false, partial: true, errors: [{ place }] });
    expect(partial.graph?.nodes.map(({ id }) => id)).toEqual(['u', 'a', 'c']);
    const details = await client.ask<protocol.Details>(protocol.DETAILS, { uri: file, component: 'a' });
    expect(details.metrics.find(({ name }) => name === 'utilisation')?.text).toBe('80%');
    expect(await client.ask(protocol.SOURCE, { uri: file })).toBeNull();
    const refusal = { ok: false, error: 'The file has 1 error; see the Problems view.' };
    expect(await client.ask(protocol.SIMULATE, { uri: file, scenario: null, seed: 1, replications: 1, duration: 1, run: 'r' })).toEqual(
      refusal,
    );
    expect(await client.ask(protocol.EXPORT, { uri: file, target: 'terraform', previous: null })).toEqual(refusal);
    expect(await client.ask(protocol.REPORT, { uri: file, about: 'scorecard', seed: 1, run: 'r' })).toEqual(refusal);
  });

  test('a request for a diagram waits until the text has been read', async () => {
    const editor = await serverInProcess({});
    void editor.connection.sendNotification('textDocument/didOpen', {
      textDocument: { uri: file, languageId: 'arch', version: 1, text: QUEUE },
    });
    const { graph } = await editor.connection.sendRequest<protocol.DiagramResult>(protocol.DIAGRAM, { uri: file, view: null });
    expect(graph?.nodes).toHaveLength(2);
  });

  test('finds the diagram node for a position in the text, and the reverse', { tags: 'release' }, async () => {
    client = await shared();
    await client.open(file, SHOP);
    const lines = SHOP.split('\n');
    const at = (line: number, character: number): Promise<protocol.ComponentAtResult> =>
      client.ask(protocol.COMPONENT_AT, { uri: file, line, character });
    const declared = lines.findIndex((line) => line.startsWith('app_server api'));
    expect(await at(declared + 2, 4)).toEqual({ component: 'api' });
    const called = lines.findIndex((line) => line.includes('-> orders: write'));
    expect(await at(called, (lines[called] ?? '').indexOf('orders') + 2)).toEqual({ component: 'orders' });
    expect(
      await at(
        lines.findIndex((line) => line.startsWith('flow browse')),
        3,
      ),
    ).toBeNull();
    expect(await client.ask<protocol.LocateResult>(protocol.LOCATE, { uri: file, component: 'api' })).toEqual({
      uri: file,
      range: { start: { line: declared, character: 11 }, end: { line: declared, character: 14 } },
    });
    expect(await client.ask(protocol.LOCATE, { uri: file, component: 'nobody' })).toBeNull();
    // This also works while the text has errors, with the design of an earlier text.
    await client.change(file, `\n\n${SHOP}\ncache {{{`);
    expect(await client.ask<protocol.LocateResult>(protocol.LOCATE, { uri: file, component: 'api' })).toEqual({
      uri: file,
      range: { start: { line: declared + 2, character: 11 }, end: { line: declared + 2, character: 14 } },
    });
  });

  test('lists the scenarios that can be run', async () => {
    client = await shared();
    await client.open(file, SHOP);
    const outline = await client.ask<protocol.OutlineResult>(protocol.OUTLINE, { uri: file });
    expect(outline).toMatchObject({
      name: 'shop',
      errors: 0,
      scenarios: [{ name: 'primary_lost' }, { name: 'zone_outage' }],
      views: [{ name: 'overview' }],
    });
    const lines = SHOP.split('\n');
    for (const { text, place } of outline.expectations) {
      expect(place.uri).toBe(file);
      expect(lines[place.range.start.line]).toContain(`expect ${text}`);
    }
    expect(new Set(outline.expectations.map(({ scenario }) => scenario))).toEqual(new Set([null, 'primary_lost', 'zone_outage']));
    await client.change(file, 'cache {');
    const broken = await client.ask<protocol.OutlineResult>(protocol.OUTLINE, { uri: file });
    expect(broken.errors).toBeGreaterThan(0);
  });

  test('an overloaded design can be simulated', async () => {
    client = await shared();
    await client.open(file, 'users u { rate: 900/s }\napp_server a { time: 10ms }\nu -> a\nexpect p99(default) < 1s\n');
    const { diagnostics, until } = client;
    await until(() => diagnostics(file).some(({ code, severity }) => code === 'load/overload' && severity === 1), 'the overload');
    const outline = await client.ask<protocol.OutlineResult>(protocol.OUTLINE, { uri: file });
    expect(outline).toMatchObject({ errors: 0, expectations: [{ text: 'p99(default) < 1s' }] });
  });

  test('exports a design, and rejects unknown targets', async () => {
    client = await shared();
    await client.open(file, QUEUE);
    const exported = await client.ask<protocol.ExportResult>(protocol.EXPORT, { uri: file, target: 'terraform', previous: null });
    expect(exported.ok && exported.files.map((each) => each.path)).toContain('main.tf');
    expect(await client.ask(protocol.EXPORT, { uri: file, target: 'cobol', previous: null })).toMatchObject({ ok: false });
    await client.change(file, 'cache {');
    expect(await client.ask(protocol.EXPORT, { uri: file, target: 'terraform', previous: null })).toMatchObject({
      ok: false,
      error: expect.stringContaining('error') as string,
    });
    expect(await client.ask(protocol.EXPORT, { uri: 'file:///design/unknown.arch', target: 'terraform', previous: null })).toMatchObject({
      ok: false,
    });
  });
});

describe('a scorecard', () => {
  test('is computed with progress notifications, and returned as Markdown', async () => {
    client = await shared();
    await client.open(file, QUEUE);
    const params: protocol.ReportParams = { uri: file, about: 'scorecard', extent: 'whole', seed: 1, run: 'card' };
    const result = await client.ask<protocol.ReportResult>(protocol.REPORT, params);
    if (!result.ok) throw new Error(result.error);
    expect(result.report).toContain('## What holds it back');
    expect(result.report).toContain('| main.arch:2 |');
    const recovery = await client.ask<protocol.ReportResult>(protocol.REPORT, { ...params, about: 'recovery' });
    expect(recovery).toMatchObject({ ok: true, report: expect.stringContaining('no recovery plan') as string });
    expect(client.progress.filter(({ run }) => run === 'card').at(-1)?.ratio).toBe(1);
    expect(client.progress.find(({ run }) => run === 'card')).toMatchObject({ content: { card: { budget: { spent: 0 } } } });

    await client.change(file, 'cache {');
    expect(await client.ask(protocol.REPORT, params)).toMatchObject({ ok: false, error: expect.stringContaining('error') as string });
  });
});

test(
  'a scorecard has no fix until one row is asked for, and the scenario of a cell runs and is appended once',
  { tags: 'release' },
  async () => {
    client = await shared();
    await client.open(file, RETRY_STORM);
    const report = await client.ask<protocol.ReportResult>(protocol.REPORT, { uri: file, about: 'scorecard', seed: 1, run: 'table' });
    if (!report.ok || report.content.about !== 'scorecard') throw new Error('There is no scorecard');
    const { card, extent, hash } = report.content;
    const tested = ({ risks }: typeof card): string[] => risks.flatMap(({ id, fix }) => (fix?.isTested ? id : []));
    expect([extent, hash, tested(card)]).toEqual(['summary', report.hash, []]);
    expect(JSON.stringify(client.progress.filter(({ run }) => run === 'table'))).toContain('"outcome":"pending"');
    const risk = card.risks.find(({ covers }) => covers.includes('weakness/retry-storm/api'))?.id;
    const params = { uri: file, hash, card, risk, seed: 1, run: 'search' };
    expect(await client.ask(RISK_FIX, { ...params, hash: 'other' })).toMatchObject({ ok: false });
    const result = await client.ask<RiskFixResult>(RISK_FIX, params);
    if (!result.ok) throw new Error(result.error);
    expect([tested(result.card), result.searched]).toEqual([[risk], { uri: file, text: RETRY_STORM }]);
    expect(client.progress.some(({ run }) => run === 'search')).toBe(true);
    const scenario = card.table?.rows.find(({ id }) => id === 'hang/api')?.cells.find(isHarmfulCell)?.scenario ?? '';
    const name = scenario.split(' ')[1] ?? '';
    const run = await client.ask<TrialResult>(TRIAL, { uri: file, scenario: name, added: scenario, edit: {}, seed: 1, replications: 2 });
    expect(run.ok && run.results.expectations.map(({ passed }) => passed)).toContain(false);
    const edit = { range: { start: { line: 3, character: 0 } }, newText: `\n${scenario}\n` };
    expect(await client.ask(ADD_SCENARIO, { uri: file, scenario })).toMatchObject({ edit: { changes: { [file]: [edit] } } });
    await client.change(file, RETRY_STORM + edit.newText);
    expect(await client.ask(ADD_SCENARIO, { uri: file, scenario })).toEqual({
      ok: false,
      error: `The design already has the scenario ${name}.`,
    });
  },
);

test('a scorecard of a large design does not block the server, and ends at once when it is cancelled', { tags: 'release' }, async () => {
  client = await shared();
  const small = newFile();
  await client.open(small, QUEUE);
  await client.open(file, SHOP);
  const cancel = new CancellationTokenSource();
  const params: protocol.ReportParams = { uri: file, about: 'scorecard', seed: 1, run: 'large' };
  const long = client.connection.sendRequest(protocol.REPORT, params, cancel.token);
  await client.until(() => client.progress.some(({ run }) => run === 'large'), 'progress');
  // Threads run the simulations, so the server answers other requests meanwhile.
  await client.ask('textDocument/hover', { textDocument: { uri: file }, position: { line: 3, character: 8 } });
  const other = await client.ask<protocol.SimulateResult>(protocol.SIMULATE, {
    uri: small,
    scenario: null,
    seed: 1,
    replications: 1,
    duration: 1,
    run: 'short',
  });
  expect(other.ok).toBe(true);
  cancel.cancel();
  expect(await long).toMatchObject({ ok: false, error: 'The report was cancelled.' });
});
