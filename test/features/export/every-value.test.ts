// Edits the text of each value and compares the exported files, so that it also finds a field of the plan that a printer drops.
import { describe, expect, test } from 'vitest';
import { completed } from '../../../src/base/index.js';
import { unusedValues } from '../../../src/features/export/differences/unused-values.js';
import { draftOf, EXPORT_TARGETS, exportArchitecture, type ExportTarget } from '../../../src/features/export/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { sampled } from '../../support/sample.js';
import { design, example } from './design.js';
import { alone, propertiesOf, valuesFor } from './every.js';

const { catalogue } = await example('first.arch');

const shown = (architecture: Architecture, target: ExportTarget): string => {
  const { files, notes } = exportArchitecture(architecture, target);
  // Manual steps and their times can only stand in the README.
  const steps = JSON.stringify(files).match(/(?:The design plans a recovery of|- Migrate) [^\\]*/g);
  return JSON.stringify([files.filter(({ path }) => path !== 'README.md'), notes, steps]);
};

const TIMES = [3, 1 / 3, 40];
const scaled = (text: string): string[] =>
  TIMES.map((factor) => text.replace(/(?<![\w:])\d+/g, (digits) => String(Math.ceil(Number(digits) * factor))));

/** The values that neither change the files of a target nor stand in one of its notes. An empty text removes a value. */
async function silent(subject: string, values: readonly (readonly [string, readonly string[]])[], write: (lines: string[]) => string) {
  const lines = (changed = '', text = '') =>
    values.flatMap(([name, [first]]) => (name !== changed ? `${name}: ${first}` : text && `${name}: ${text}`) || []);
  const known = new Map<string, Promise<Architecture | null>>();
  const parsed = (text: string) =>
    known.get(text) ??
    known
      .set(
        text,
        design(text).catch(() => null),
      )
      .get(text)!;
  const architecture = await design(write(lines()));
  const found: string[] = [];
  for (const target of EXPORT_TARGETS) {
    const { exported, noted, outputOf } = draftOf(architecture, target, null);
    const explained = noted.flatMap(({ component, properties = [] }) => properties.map((name) => ({ subject: component, name })));
    const { unused, untried } = completed(unusedValues(architecture, outputOf, explained));
    expect(untried).toBe(0);
    const own = shown(architecture, target);
    const changes = async (name: string, texts: string[]): Promise<boolean> => {
      for (const text of texts) {
        const other = await parsed(write(lines(name, text)));
        if (other && shown(other, target) !== own) return true;
      }
      return false;
    };
    for (const [name, [first = '', ...others]] of values) {
      const isNoted =
        unused.some((each) => each.subject === subject && each.name === name) ||
        exported.notes.some((note) => note.startsWith(`${subject}:`) && note.includes(`\`${name}`));
      if (!isNoted && !(await changes(name, ['', ...others, ...scaled(first), '[]', '"r7g.4xlarge"']))) found.push(`${name} in ${target}`);
    }
  }
  return found;
}

/** Documentation, and the place: other tests move components. */
const ELSEWHERE = new Set(['description', 'technology', 'icon', 'links', 'in', 'provider', 'machines']);

describe('changes each export or gives a note', () => {
  test.each(sampled('kinds with every value', [...propertiesOf(catalogue).keys()], 6))('each property of %s', async (kind) => {
    const values = valuesFor(catalogue, kind).filter(([name]) => !ELSEWHERE.has(name));
    expect(await silent('it', values, (lines) => alone(catalogue, kind, lines))).toEqual([]);
  });

  const options = Object.entries({
    timeout: '100s',
    retries: '2',
    backoff: '1s',
    hedge_after: '1s',
    optional: 'on',
    circuit_breaker: '{}',
    concurrency_limit: '4',
    retry_budget: '10%',
    batch: '10',
    linger: '1s',
    item_time: '1ms',
    await: 'on',
    priority: 'high',
    delay: '1m',
    size: '2KiB',
    request: '3KiB',
    response: '4KiB',
    protocol: '"grpc"',
    keep_alive: 'off',
    connections: '2',
    forward_client: 'off',
    personal: 'on',
    fan_out: '2',
    network: '2ms',
    errors: '1%',
    units: '{ tokens: 2 }',
    record: 'rows',
    insert: 'on',
    idempotency_key: 'on',
    read_from: 'primary',
    lock: 'on',
    pending: 'on',
    form: 'on',
    conditional: 'on',
    atomic: 'on',
    outbox: 'db',
    signed_by: 'api',
    key_prefix: '"uploads/"',
    key_suffix: '".pdf"',
    envelope: 'on',
  }).map(([name, text]) => [name, [text]] as const);
  const calls = ['u -> door', 'door -> lb', 'lb -> web', 'web -> api', 'api -> db'];

  test.each(sampled('calls with every option', calls, 2))('each option of %s', async (call) => {
    const declared = catalogue.kinds.find(({ name }) => name === 'call')?.properties.map(({ name }) => name);
    expect(options.map(([name]) => name)).toEqual(declared?.filter((name) => name !== 'description' && name !== 'tagged'));
    const write = (
      lines: string[],
    ) => `users u { rate: 5/s }  api_gateway door  load_balancer lb  app_server web  app_server api  sql_database db
      dataset rows { objects: 1k }
      flow f { ${calls.map((each) => (each === call ? `${each} { ${lines.join(', ')} }` : each)).join('\n')} }`;
    expect(await silent(call, options, write)).toEqual([]);
  });
});
