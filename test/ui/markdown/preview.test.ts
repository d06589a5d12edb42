import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failedDrawing, type Block } from '../../../src/ui/markdown/block.js';
import { PreviewPictures } from '../../../src/ui/markdown/preview.js';

const PAGE = 'file:///site/page.md';
const FILE = 'file:///site/shop.arch';
const DRAWING_TIME = 100;

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** A preview whose pictures have the text of their block as their alternative text. The block `file` shows a file. */
async function preview(...first: string[]) {
  const state = { drawn: [] as string[], reloads: 0, file: 'one', watched: [] as string[] };
  const pictures = new PreviewPictures({
    draw: async (_, { text }) => {
      state.drawn.push(text);
      const alt = text === 'file' ? state.file : text;
      await new Promise((resolve) => setTimeout(resolve, DRAWING_TIME));
      if (text === 'crash') throw new Error('its thread ended');
      if (text === 'wrong') return failedDrawing('wrong');
      return {
        picture: { address: '', width: 1, height: 1, alt },
        errors: [],
        files: text === 'file' ? [FILE, 'file:///site/parts/'] : [],
      };
    },
    refresh: () => void state.reloads++,
    watch: (files) => void (state.watched = [...files]),
  });
  const blocksOf = (texts: string[]): Block[] => texts.map((text) => ({ options: '', text }));
  const render = (...texts: string[]) =>
    pictures
      .render(PAGE, blocksOf(texts))
      .map((shown) => shown && [shown.picture?.alt, ...shown.errors.map(({ message }) => message)].join('!'));
  const edit = (...texts: string[]): void => {
    pictures.pageEdited(PAGE, () => blocksOf(texts));
  };
  expect(render(...first)).toEqual(first.map(() => null));
  await vi.runAllTimersAsync();
  expect(state.reloads).toBe(1);
  render(...first);
  Object.assign(state, { drawn: [], reloads: 0 });
  return { pictures, state, render, edit };
}

test('a drawing that ends before the preview updates itself needs no reload', async () => {
  const { state, render, edit } = await preview('a', 'b');
  edit('a', 'b2');
  await vi.advanceTimersByTimeAsync(300);
  expect(render('a', 'b2')).toEqual(['a', 'b2']);
  await vi.runAllTimersAsync();
  expect(state).toMatchObject({ drawn: ['b2'], reloads: 0 });
});

test('typing keeps a picture, skips texts, and reloads once after the pause', async () => {
  const { state, render, edit } = await preview('a');
  for (let key = 1; key <= 20; key++) {
    edit(`a${key}`);
    expect(render(`a${key}`)).not.toContain(null);
    await vi.advanceTimersByTimeAsync(40);
  }
  expect(state.reloads).toBe(0);
  await vi.runAllTimersAsync();
  expect(state.drawn.length).toBeLessThan(11);
  expect(state.reloads).toBe(1);
  expect(render('a20')).toEqual(['a20']);
});

test('a new block does not take the picture of another one', async () => {
  const { render } = await preview('a', 'b');
  expect(render('new', 'b', 'a')).toEqual([null, 'b', 'a']);
});

test.each([
  ['wrong', 'a!wrong'],
  ['crash', 'a!its thread ended'],
])('the last picture stays beside the error of %s', async (text, shown) => {
  const { render, edit } = await preview('a');
  edit(text);
  await vi.runAllTimersAsync();
  expect(render(text)).toEqual([shown]);
});

test('a changed file draws only its blocks again, and reloads only for another picture', async () => {
  const { pictures, state, render } = await preview('a', 'file');
  expect(state.watched).toContain(FILE);
  for (const file of ['file:///site/other.arch', 'file:///site/parts/new.arch']) pictures.fileChanged(file);
  await vi.runAllTimersAsync();
  expect(state).toMatchObject({ drawn: ['file'], reloads: 0 });
  pictures.fileChanged(FILE);
  // The second change comes during the drawing.
  state.file = 'two';
  pictures.fileChanged(FILE);
  await vi.runAllTimersAsync();
  expect(state.reloads).toBe(1);
  expect(render('a', 'file')).toEqual(['a', 'two']);
});

test('a page whose preview was closed is no longer read, drawn or watched', async () => {
  const { pictures, state, edit } = await preview('file');
  edit('file');
  await vi.advanceTimersByTimeAsync(60_000);
  const blocks = vi.fn<() => Block[]>();
  pictures.pageEdited(PAGE, blocks);
  pictures.fileChanged(FILE);
  await vi.runAllTimersAsync();
  expect(blocks).not.toHaveBeenCalled();
  expect(state).toMatchObject({ drawn: [], watched: [] });
});
