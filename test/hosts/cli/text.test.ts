import { describe, expect, test } from 'vitest';
import type { Host } from '../../../src/hosts/cli/host.js';
import { didYouMean } from '../../../src/api/did-you-mean.js';
import { withoutControls, openTerminal } from '../../../src/hosts/cli/output/terminal.js';

const ESC = '\u001b';

function host(over: Partial<Host> = {}): Host & { written: { out: string; err: string } } {
  const written = { out: '', err: '' };
  return {
    written,
    cwd: '/',
    env: {},
    terminal: { out: false, err: false },
    columns: 80,
    manual: null,
    out: (text) => (written.out += text),
    err: (text) => (written.err += text),
    stdin: () => Promise.resolve(new Uint8Array()),
    onInterrupt: () => () => undefined,
    ...over,
  };
}

describe('colours', () => {
  const tty = { out: true, err: true };
  const coloured = (over: Partial<Host>, color = true): boolean => openTerminal(host(over), { quiet: false, color }).style.bad('x') !== 'x';

  test('are used in a terminal', () => {
    expect(coloured({ terminal: tty })).toBe(true);
    expect(coloured({})).toBe(false);
  });
  test('are switched off by --no-color, by NO_COLOR and by a dumb terminal', () => {
    expect(coloured({ terminal: tty }, false)).toBe(false);
    expect(coloured({ terminal: tty, env: { NO_COLOR: '1' } })).toBe(false);
    expect(coloured({ terminal: tty, env: { TERM: 'dumb' } })).toBe(false);
  });
  test('are forced by FORCE_COLOR, except with --no-color', () => {
    expect(coloured({ env: { FORCE_COLOR: '1' } })).toBe(true);
    expect(coloured({ env: { FORCE_COLOR: '1' } }, false)).toBe(false);
    for (const on of ['1', '2', '3', 'true']) expect(coloured({ env: { FORCE_COLOR: on } }), on).toBe(true);
  });
  test('are switched off by FORCE_COLOR=0 in a terminal too', () => {
    for (const off of ['0', 'false']) expect(coloured({ terminal: tty, env: { FORCE_COLOR: off } }), off).toBe(false);
    expect(coloured({ terminal: tty, env: { FORCE_COLOR: '' } })).toBe(true);
  });
});

describe('user text', () => {
  test('cannot send commands to the terminal', () => {
    expect(withoutControls(`a${ESC}]0;title\u0007b${ESC}[2Jc\rd\u202ee`, false)).toBe('a]0;titleb[2Jcde');
  });
  test('keeps only the style codes of the program itself', () => {
    const own = `${ESC}[31mred${ESC}[39m`;
    expect(withoutControls(`${own}${ESC}[8mhidden`, true)).toBe(`${own}[8mhidden`);
  });
  test('keeps its line breaks, tabs and letters of every script', () => {
    expect(withoutControls('Größe\tΩ 商店\n', false)).toBe('Größe\tΩ 商店\n');
  });
});

describe('progress', () => {
  test('is shown in a terminal, and removed before the next line', () => {
    const seen = host({ terminal: { out: true, err: true } });
    const terminal = openTerminal(seen, { quiet: false, color: false });
    terminal.progress('simulating', 0.5, 'order 80/s so far');
    expect(seen.written.err).toContain('50 %  order 80/s so far');
    terminal.line('done');
    expect(seen.written.err.endsWith('\r')).toBe(true);
    expect(seen.written.out).toBe('done\n');
  });
  test('is hidden in a pipe and with --quiet', () => {
    const piped = host();
    openTerminal(piped, { quiet: false, color: true }).progress('simulating', 0.5);
    const quiet = host({ terminal: { out: true, err: true } });
    openTerminal(quiet, { quiet: true, color: true }).progress('simulating', 0.5);
    expect(piped.written.err + quiet.written.err).toBe('');
  });
});

test('a typo gets a suggestion, and a different word gets none', () => {
  expect(didYouMean('cahce', ['cache', 'dns'])).toBe('; did you mean cache?');
  expect(didYouMean('printer', ['cache', 'dns'])).toBe('');
});
