// The pass of CI through the packaged extension. Its parts share one window, whose start costs more than most of their tests.
import { afterAll, afterEach, expect } from 'vitest';
import './core-uses.js';
import './safeguards.js';
import './export-safeguards.js';
import { sharedWindow } from './shared-window.js';

afterEach(async () => {
  const { complaints, strangers } = await sharedWindow();
  expect([complaints.splice(0), strangers.splice(0)]).toEqual([[], []]);
});
afterAll(async () => (await sharedWindow()).stop());
