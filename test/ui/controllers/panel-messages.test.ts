import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readMessage } from '../../../src/ui/controllers/panel-messages.js';
import { readWorkbenchMessage, readWorkbenchState } from '../../../src/ui/controllers/workbench-messages.js';
import { readListMessage } from '../../../src/ui/controllers/list-messages.js';
import { readStoredRun } from '../../../src/features/report/index.js';

describe('messages of a diagram panel', () => {
  test('messages of the protocol are accepted', () => {
    for (const message of [
      { type: 'ready' },
      { type: 'reveal', component: '__proto__' },
      { type: 'save', format: 'svg', data: '<svg/>' },
      { type: 'edit', change: { edit: 'add', kind: 'cache', place: null, after: 'web' } },
      { type: 'edit', change: { edit: 'connect', from: 'web', to: 'db', mode: 'async', flow: null } },
      { type: 'edit', change: { edit: 'title', component: 'web', title: '<b>' } },
      { type: 'rename', component: 'web' },
      { type: 'undo' },
      { type: 'details', component: null },
      { type: 'palette' },
    ] as const)
      expect(readMessage(message)).toEqual(message);
  });

  test.each([
    [null],
    ['ready'],
    [{ type: 'reveal' }],
    [{ type: 'reveal', component: 3 }],
    [{ type: 'reveal', component: 'x'.repeat(1001) }],
    [{ type: 'reveal', component: 'web', command: 'workbench.action.terminal.new' }],
    [{ type: 'save', format: 'exe', data: '' }],
    [{ type: 'edit', change: { edit: 'replace', text: 'x' } }],
    [{ type: 'edit', change: { edit: 'delete', component: 'web', file: 'file:///etc/passwd' } }],
    [{ type: 'edit', change: { edit: 'set', component: 'web', property: 'time', value: 'x'.repeat(10_001) } }],
    [{ type: 'command', command: 'workbench.action.terminal.new' }],
  ])('%j is rejected', (message) => {
    expect(readMessage(message)).toBeNull();
  });

  test('other values are rejected without an exception', async () => {
    await fc.assert(
      fc.property(fc.anything({ withNullPrototype: true, withBigInt: true, withTypedArray: true }), (message) => {
        expect(readMessage(message)).toBeNull();
        expect(readWorkbenchMessage(message)).toBeNull();
        readWorkbenchState(message);
      }),
      { seed: 1, numRuns: 2000 },
    );
  });

  test('a stored state needs a URI', () => {
    const diagram = { uri: 'file:///a/shop.arch', view: null };
    expect(readWorkbenchState(diagram)).toEqual({ uri: diagram.uri, pages: {} });
    const state = { uri: diagram.uri, pages: { diagram, results: { run: 1 } } };
    expect(readWorkbenchState({ ...state, tab: 'latency', pages: { ...state.pages, latency: {} } })).toEqual(state);
    expect(readWorkbenchState({ uri: 5 })).toBeNull();
    expect(readWorkbenchState(undefined)).toBeNull();
  });

  test('a link of a page leads only to the web', () => {
    expect(readWorkbenchMessage({ type: 'link', address: 'https://example.com/a' })).not.toBeNull();
    expect(readWorkbenchMessage({ type: 'link', address: 'command:arch.new' })).toBeNull();
  });
});

describe('messages of the list', () => {
  test('messages of the protocol are accepted', () => {
    for (const message of [
      { type: 'ready' },
      { type: 'share' },
      { type: 'compare', id: null },
      { type: 'reveal', component: '__proto__' },
      { type: 'line', file: 'file:///shop.arch', line: 3 },
    ] as const)
      expect(readListMessage(message)).toEqual(message);
  });

  test.each([
    [null],
    [{ type: 'line', file: 'file:///shop.arch', line: 0 }],
    [{ type: 'line', file: 'file:///shop.arch', line: 1.5 }],
    [{ type: 'save', target: '/etc/passwd' }],
    [{ type: 'run' }],
    [{ type: 'trial', id: '1', subject: { fix: 'a', edit: {} } }],
    [{ type: 'report', about: 'recovery', message: { type: 'strategy', plan: 'p', strategy: 'a b' } }],
  ])('%j is rejected', (message) => {
    expect(readListMessage(message)).toBeNull();
  });

  test('a stored state without a run is rejected', () => {
    expect(readStoredRun(undefined)).toBeNull();
    expect(readStoredRun({ run: { id: '1', title: 'x', uri: '', results: { flows: 3 } } })).toBeNull();
  });
});
