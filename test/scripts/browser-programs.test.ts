import { expect, test } from 'vitest';
import { nodeImports } from '../../.config/scripts/build/browser-programs.mjs';

test('the build names each module of Node that a program for browsers reaches', () => {
  const inputs = {
    'web.ts': { imports: [{ path: 'vscode', external: true }, { path: 'shared.ts' }] },
    'shared.ts': {
      imports: [{ path: 'web.ts' }, { path: 'lazy:node:crypto', original: 'node:crypto' }, { path: 'node:fs', external: true }],
    },
    'desktop.ts': { imports: [{ path: 'node:os', external: true }] },
  };
  expect(nodeImports({ inputs }, ['web.ts']).map(({ text }) => text)).toEqual([
    'A program for browsers imports node:crypto: web.ts > shared.ts',
    'A program for browsers imports node:fs: web.ts > shared.ts',
  ]);
});
