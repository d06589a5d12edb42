// The files that `import` and `--shard` of a release wrote.
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Results } from '../../src/modelling/metrics/results.js';
import { workspace } from '../cli/run.js';
import { RELEASES } from './releases.js';

const WITH_RECORDS = RELEASES.filter(({ recorded }) => existsSync(path.join(recorded, 'project/imported.import.json')));

describe.each(WITH_RECORDS)('Files of $release', ({ recorded }) => {
  const { cwd, spandrel } = workspace();
  cpSync(path.join(recorded, 'project'), cwd, { recursive: true });
  const read = (name: string) => readFileSync(path.join(cwd, name), 'utf8');
  const edit = (name: string, from: string, to: string) => writeFileSync(path.join(cwd, name), read(name).replace(from, to));

  test('an import record names the sources, and tells edits from changes of the sources', async () => {
    edit('imported.arch', 'rate: 10/s', 'rate: 75/s');
    edit('compose.yaml', 'image: example/api', 'image: example/api\n    deploy: { replicas: 3 }');
    const { exit } = await spandrel('import --update imported.arch');
    expect(exit).toBe(0);
    // Without the record, an update would leave `replicas: 1` as the user's value.
    expect(read('imported.arch')).toMatch(/rate: 75\/s.*app_server api \{ replicas: 3 \}/s);
  });

  test('the parts of a sweep give its table', async () => {
    const { exit, json } = await spandrel('merge sweep-1.json sweep-2.json --format json');
    expect(exit).toBe(0);
    expect(json).toMatchObject(JSON.parse(read('sweep-merged.json')) as object);
  });

  test('the parts of a simulation give its measurements', async () => {
    const measured = ({ flows, components, expectations }: Results) => ({
      flow: ['throughput', 'p99', 'availability'].map((metric) => flows['visit']?.[metric]?.value),
      utilisation: ['api', 'db'].map((id) => components[id]?.metrics['utilisation']?.value),
      verdicts: expectations.map(({ text, passed }) => [text, passed]),
    });
    const { json } = await spandrel('merge simulation-1.json simulation-2.json --format json');
    const saved = measured(JSON.parse(read('simulation-merged.json')) as Results);
    expect([...saved.flow, ...saved.utilisation].map((value) => typeof value)).toEqual(Array(5).fill('number'));
    expect(measured(json as Results)).toEqual(saved);
  });
});
