import { expect, test } from 'vitest';
import { editor } from '../../language/services/editor.js';

const labels = async (text: string): Promise<string[]> => (await (await editor(text)).completion()).map(({ label }) => label);
const hover = async (text: string): Promise<string | null> => (await editor(text)).hover();

test('the title of a region offers the names of its provider, or of all clouds', async () => {
  const azure = await labels('region r "west<|>" { provider: azure }');
  expect(azure).toContain('westeurope');
  expect(azure).not.toContain('us-east-1');
  expect(await labels('region r "<|>')).toEqual(expect.arrayContaining(['us-east-1', 'westeurope', 'europe-west4']));
  expect(await labels('app_server s "<|>"')).toEqual([]);
  expect(await labels('region r { provider: on_premises  location: "<|>" }')).toContain('Frankfurt');
});

test('a name replaces the whole text between the quotation marks', async () => {
  const [item] = await (await editor('region r "us-ce<|>ntral1" { provider: google }')).completion();
  expect(item?.textEdit).toMatchObject({ range: { start: { character: 10 }, end: { character: 21 } } });
});

test('`instance` offers the types of the region and of its provider', async () => {
  const types = await labels('region r { provider: google  machines: { big: { cores: 9 } }\napp_server s { instance: "<|>" } }');
  expect(types.slice(0, 2)).toEqual(['big', 'n2-standard-2']);
  expect(types).not.toContain('m7g.large');
  expect(await labels('app_server s { instance: <|> }')).toContain('"m7g.large"');
});

test('hovers explain regions and machine types', async () => {
  expect(await hover('region r "west<|>us" { provider: azure }')).toBe(
    'Region of Azure: San Francisco (37.8° N, 122.4° W). Jurisdiction: `other`. It has no availability zones.',
  );
  expect(await hover('region r { provider: azure } cache c { in: r  instance: "Stand<|>ard_E4s_v5" }')).toBe(
    'Machine type of Azure: 4 vCPUs and 32GiB.',
  );
  expect(await hover('region r "Atlan<|>tis"')).toBeNull();
});

test.each([
  ['gcp', 'google'],
  ['on_prem', 'on_premises'],
])('the provider %s leads to %s', async (word, provider) => {
  const { diagnostics } = await editor(`region r { provider: ${word} }`);
  expect(diagnostics.map(({ message }) => message)).toEqual([expect.stringContaining(`\`${provider}\``)]);
});
