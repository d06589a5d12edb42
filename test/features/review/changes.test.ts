import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sampled } from '../../support/sample.js';
import { judge, readChanges } from './changes.js';

const FOLDER = new URL('changes/', import.meta.url);

describe.each(readdirSync(FOLDER).filter((name) => name.endsWith('.json')))('the comment on the model-labelled changes of %s', (file) => {
  const changes = readChanges(new URL(file, FOLDER));
  const risky = changes.filter(({ risk }) => risk !== undefined);
  const others = changes.filter(({ risk }) => risk === undefined);
  it.each([...risky, ...sampled(`changes of ${file}`, others, 1, ({ name }) => name)])('is right for: $name', async (change) => {
    const { isRight, lines } = await judge(change);
    expect(isRight, `${change.why}\n${lines.join('\n')}`).toBe(true);
  });
});
