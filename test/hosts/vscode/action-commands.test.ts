import { expect, test, vi } from 'vitest';
import { ActionCommands, KEPT_COMMANDS } from '../../../src/hosts/vscode/connection/action-commands.js';

function editor() {
  const registered = new Map<string, () => unknown>();
  const executeCommand = vi.fn();
  const commands = new ActionCommands({
    executeCommand,
    registerCommand: (id, run) => {
      registered.set(id, run);
      return { dispose: () => registered.delete(id) };
    },
  });
  /** Offers one list with a fix for each number, and returns its commands. */
  const offer = (...numbers: number[]) => {
    const actions = numbers.map((line) => ({ title: 'Fix', command: { title: 'Fix', command: 'fix', arguments: [{ line }, 'next'] } }));
    commands.bind(actions);
    return actions.map(({ command }) => command);
  };
  return { registered, executeCommand, commands, offer };
}

const numbersFrom = (first: number, length: number) => Array.from({ length }, (_, at) => first + at);

test('a command needs no arguments from the editor, and still runs after a newer list', () => {
  const { registered, executeCommand, offer } = editor();
  const [first] = offer(1);
  offer(2);
  expect(first).toEqual({ title: 'Fix', command: expect.stringMatching(/^_arch\./) });
  registered.get(first.command)?.();
  expect(executeCommand.mock.calls).toEqual([['fix', { line: 1 }, 'next']]);
});

test('actions without arguments stay as they are', () => {
  const { registered, commands } = editor();
  const actions = [{ title: 'Edit' }, { title: 'Suggest', command: { title: 'Suggest', command: 'suggest' } }];
  const before = structuredClone(actions);
  commands.bind(actions);
  expect([actions, registered.size]).toEqual([before, 0]);
});

test('a repeated fix keeps its command, and the commands that were offered longest ago are removed', () => {
  const { registered, commands, offer } = editor();
  const [repeated, old] = offer(0, 1);
  offer(...numbersFrom(2, KEPT_COMMANDS - 2));
  expect(offer(0, KEPT_COMMANDS)[0]).toEqual(repeated);
  offer();
  expect([registered.has(repeated.command), registered.has(old.command), registered.size]).toEqual([true, false, KEPT_COMMANDS]);
  commands.dispose();
  expect(registered.size).toBe(0);
});

test('a list that is longer than the limit has all its commands', () => {
  const { registered, offer } = editor();
  expect(offer(...numbersFrom(0, 2 * KEPT_COMMANDS)).filter(({ command }) => !registered.has(command))).toEqual([]);
});
