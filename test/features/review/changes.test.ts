import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { judge, readChanges } from './changes.js';

const FOLDER = new URL('changes/', import.meta.url);

describe.each(readdirSync(FOLDER).filter((name) => name.endsWith('.json')))('the comment on the model-labelled changes of %s', (file) => {
  it.each(readChanges(new URL(file, FOLDER)))('is right for: $name', async (change) => {
    const { isRight, lines } = await judge(change);
    expect(isRight, `${change.why}\n${lines.join('\n')}`).toBe(true);
  });
});
