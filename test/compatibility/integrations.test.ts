// The interfaces that programs other than a shell use: MCP tools, the library and the GitHub Action.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import * as library from '../../src/hosts/library/index.js';
import { workspace } from '../hosts/cli/run.js';
import { build, CLI } from '../support/built.js';
import { actionInputs, librarySurface, mcpSurface, releasedSurface, type McpSurface, type SchemaField } from './surface.mjs';

const released = releasedSurface();

describe('The MCP server', () => {
  let today: McpSurface;
  beforeAll(async () => {
    await build();
    today = await mcpSurface([CLI], workspace().cwd);
  });

  test.each(Object.entries(released.mcp.tools))('%s accepts every input that it accepted', (tool, { input }) => {
    const now = today.tools[tool]?.input ?? {};
    for (const [name, before] of Object.entries(input)) {
      const field: SchemaField | undefined = now[name];
      expect(field?.types, name).toEqual(expect.arrayContaining([...before.types]));
      if (field?.values) expect(field.values, name).toEqual(expect.arrayContaining([...(before.values ?? ['any value'])]));
      expect(field?.minimum ?? -Infinity, name).toBeLessThanOrEqual(before.minimum ?? -Infinity);
      expect(field?.maximum ?? Infinity, name).toBeGreaterThanOrEqual(before.maximum ?? Infinity);
    }
    // A required field of a new optional object asks nothing of old clients.
    const parentOf = (name: string) => name.replace(/\.?\w+$|\[\]$/, '');
    const newlyRequired = Object.entries(now).filter(
      ([name, { required }]) => required && !input[name]?.required && (parentOf(name) === '' || parentOf(name) in input),
    );
    expect(newlyRequired).toEqual([]);
  });

  test.each(Object.entries(released.mcp.tools))('%s returns every field that it returned', (tool, { output }) => {
    const now = today.tools[tool]?.output ?? {};
    for (const [name, before] of Object.entries(output)) {
      expect(now[name]?.types, name).toEqual(before.types);
      if (before.required) expect(now[name]?.required, name).toBe(true);
      expect(now[name]?.values ?? [], name).toEqual(expect.arrayContaining([...(before.values ?? [])]));
    }
  });

  test('its resources are still there', () => {
    expect(today.resources).toEqual(expect.arrayContaining([...released.mcp.resources]));
  });
});

test('The library takes the released options and returns the released fields', async () => {
  const today = await librarySurface(library);
  for (const [name, fields] of Object.entries(released.library))
    for (const [field, types] of Object.entries(fields))
      expect(today[name]?.[field]?.split('|'), `${name}: ${field}`).toEqual(expect.arrayContaining(types.split('|')));
});

test('The Action has the released inputs and defaults, and needs no other', () => {
  const today = actionInputs(parse(readFileSync(new URL('../../action.yml', import.meta.url), 'utf8')));
  expect(today).toMatchObject(released.action);
  expect(Object.values(today)).not.toContain(null);
});
