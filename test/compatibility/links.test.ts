// links/ has a file for each version of the link format, and one that release 0.3 wrote. A record is never changed.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { LINK_PREFIX, readLink, writeLink, type LinkedDesign } from '../../src/features/report/design-link.js';

const FOLDER = path.join(import.meta.dirname, 'links');
const RECORDS = readdirSync(FOLDER).flatMap(
  (file) => JSON.parse(readFileSync(path.join(FOLDER, file), 'utf8')) as { fragment: string; design: LinkedDesign }[],
);

test.each(RECORDS)('the recorded link %# opens with its files and its environment', async ({ fragment, design }) => {
  expect(await readLink(fragment)).toMatchObject(design);
});

test('the format that is written has a record', async () => {
  const { fragment } = (await writeLink({ files: [{ path: 'a.arch', text: '' }], environment: null })) as { fragment: string };
  expect(readdirSync(FOLDER)).toContain(`${Number.parseInt(fragment.slice(LINK_PREFIX.length))}.json`);
});
