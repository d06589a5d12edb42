import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadArchitecture } from '../../../language/index.js';
import { LIMITS, type Limit } from '../../../src/features/import/limits.js';
import { ImportError } from '../../../src/features/import/system.js';
import { workspace } from '../../hosts/cli/run.js';
import { isCampaign, within } from '../../support/campaign.js';
import { services } from './design.js';
import { sourcesOf, SYSTEMS } from './every-format.js';
import { imported, importFiles, type Files } from './imported.js';

const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');
const queue = (value: string): string => `resource "aws_sqs_queue" "a" { name = ${value} }\n`;
/** Locals of which each uses the one before as `@`. */
const chain = (count: number, first: string, next: string): string =>
  `locals {\n a0 = ${first}\n${lines(count, (i) => `a${i + 1} = ${next.replaceAll('@', `local.a${i}`)}`)}\n}\n${queue(`local.a${count}`)}`;
const stack = (name: unknown, rest: object = {}): object => ({
  Resources: { A: { Type: 'AWS::SQS::Queue', Properties: { name } } },
  ...rest,
});
const doubled = (count: number): unknown => (count === 0 ? 'xxxxxxxx' : { 'Fn::Sub': ['${a}${a}', { a: doubled(count - 1) }] });
const aliases = (first: string, next: string): string =>
  `a0: &a0 ${first}\n${lines(30, (i) => `a${i + 1}: &a${i + 1} ${next.replaceAll('@', `*a${i}`)}`)}\nservices: { a: { image: x } }`;
const service = 'services: { a: { image: x } }';
const wordsOf = (limit: Limit): string => `${LIMITS[limit][0].toLocaleString('en-US')} ${LIMITS[limit][1]}`;

const CASES: [string, Limit, () => Files][] = [
  [
    'modules with many resources',
    'resources',
    () => ({ 'a.tf': 'module "a" {\n source = "./a"\n count = 1000\n}', 'a/a.tf': 'resource "aws_sqs_queue" "q" { count = 1000 }' }),
  ],
  ['a long range', 'range', () => ({ 'a.tf': queue('length(range(1025))') })],
  ['nested loops', 'items', () => ({ 'a.tf': queue('[for a in range(1000) : [for b in range(200) : [for c in range(1000) : 1]]]') })],
  ['a long sum', 'depth', () => ({ 'a.tf': queue(`1${' + 1'.repeat(20_000)}`) })],
  ['a long path of attributes', 'depth', () => ({ 'a.tf': queue(`a${'.b[0]'.repeat(2000)}`) })],
  ['a chain of locals', 'depth', () => ({ 'a.tf': chain(3000, '1', '@') })],
  ['a text that doubles', 'characters', () => ({ 'a.tf': chain(30, '"xxxxxxxx"', '"${@}${@}"') })],
  ['a text that squares', 'characters', () => ({ 'a.tf': chain(5, '"xxxxxxxxxxxxxxx"', 'replace(@, "x", @)') })],
  ['a list that doubles', 'items', () => ({ 'a.tf': chain(30, '[]', '[@, @]') })],
  ['deep JSON in a text', 'nesting', () => ({ 'a.tf': queue(`"${'['.repeat(20_000)}${']'.repeat(20_000)}"`) })],
  ['substitutions that double', 'characters', () => ({ 'a.json': stack(doubled(30)) })],
  [
    'a chain of conditions',
    'depth',
    () => ({
      'a.json': stack(
        { Condition: 'c0' },
        { Conditions: Object.fromEntries(Array.from({ length: 3000 }, (_, i) => [`c${i}`, { Condition: `c${i + 1}` }])) },
      ),
    }),
  ],
  [
    'variables that double',
    'characters',
    () => ({ 'compose.yaml': service, '.env': `A0=xxxxxxxx\n${lines(30, (i) => `A${i + 1}=\${A${i}}\${A${i}}`)}` }),
  ],
  ['nested defaults', 'depth', () => ({ 'compose.yaml': `services: { a: { image: "${'${A:-'.repeat(600)}${'}'.repeat(600)}" } }` })],
  ['aliases that double', 'aliases', () => ({ 'a.yaml': aliases('[]', '[@, @]') })],
  ['merges that double', 'aliases', () => ({ 'a.yaml': aliases('{}', '{ <<: [@, @] }') })],
  ['deep YAML', 'nesting', () => ({ 'a.yaml': `${service}\nx: ${'['.repeat(300)}${']'.repeat(300)}` })],
];

/** These take seconds to reach their limit. */
const SLOW_CASES: typeof CASES = [
  [
    'routers that all call each other',
    'flows',
    () => ({
      // Without an application, the import would choose the other deployment.
      'compose.yaml': `services:\n  app: { image: x }\n${lines(20, (i) => `  s${i}: { image: haproxy, links: [${lines(20, (j) => `s${j},`).replaceAll('\n', '')}] }`)}`,
    }),
  ],
  [
    'a long text in a loop',
    'steps',
    () => ({ 'a.tf': chain(17, '"xxxxxxxx"', '"${@}${@}"').replace('local.a17 }', '[for a in range(1000) : local.a17 == ""] }') }),
  ],
  [
    'loops without a result',
    'steps',
    () => ({ 'a.tf': queue('[for a in range(1000) : [for b in range(1000) : 1 if length([for c in range(1000) : 1]) == 0]]') }),
  ],
  [
    'includes that double',
    'steps',
    () => ({
      'compose.yaml': 'include: [0.yml]',
      '30.yml': service,
      ...Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`${i}.yml`, `include: [${i + 1}.yml, ${i + 1}.yml]`])),
    }),
  ],
  [
    'too many queues',
    'components',
    () => ({
      'a.tf': lines(11, (i) => `resource "aws_sqs_queue" "q${i}" { count = 1000 }`),
      'b.tf': 'resource "aws_lambda_function" "f" {}',
    }),
  ],
];

describe('limits', () => {
  async function expectRefusal(_: string, limit: Limit, files: () => Files): Promise<void> {
    // A valid source beside it must not hide the refusal.
    const all = { ...files(), 'other/compose.yaml': service };
    await within(30_000, () => expect(() => importFiles(all)).toThrow(`the limit of ${wordsOf(limit)}`));
  }

  test.each(CASES)('%s: the message names the limit for %s', expectRefusal);
  test.each(SLOW_CASES)('%s: the message names the limit for %s', { tags: 'release' }, expectRefusal);

  test('the command exits with 64, and names the place', async () => {
    const { spandrel } = workspace({
      'a.tf': `\n${queue(`1${' + 1'.repeat(600)}`)}`,
      'b.yaml': 'services: { a: { image: a, cpus: 1e30, mem_limit: 99999999999999999999999g } }',
    });
    expect(await spandrel('import a.tf')).toMatchObject({ exit: 64, out: '', err: expect.stringContaining('a.tf:2: the import exceeds') });
    expect(await spandrel('import b.yaml')).toMatchObject({ exit: 64, out: '', err: expect.stringMatching(/`cpu_share` of a .* limit/) });
  });

  test('a `count` beyond its limit names the resource', () => {
    const machines = (count: number): string => importFiles({ 'a.tf': `\nresource "aws_instance" "web" { count = ${count} }` }).text;
    expect(machines(1024)).toContain('replicas: 1024');
    expect(() => machines(1025)).toThrow('a.tf:2: aws_instance.web: the import exceeds the limit of 1,024 instances in one `count`');
  });

  test('a count beyond the range of the language is not written as a fact', () => {
    const stream = `resource "aws_kinesis_stream" "events" {}
resource "aws_lambda_function" "read" {}
resource "aws_lambda_event_source_mapping" "read" {
  event_source_arn       = aws_kinesis_stream.events.arn
  function_name          = aws_lambda_function.read.arn
  maximum_retry_attempts = 5000
}`;
    expect(importFiles({ 'a.tf': stream }).text).toMatch(/max_receives: assumed 1000.*1000 instead of 5001/s);
  });

  test('the manual lists each limit', () => {
    const manual = readFileSync(new URL('../../../docs/reference/import.md', import.meta.url), 'utf8');
    for (const limit of Object.keys(LIMITS) as Limit[]) expect(manual).toContain(wordsOf(limit));
  });

  test('an alias has the tag of its anchor, and an anchor can be set again', async () => {
    const { text } = await imported({
      'a.yaml': `Parameters: { N: { Default: 7 } }
Resources:
  A: { Type: AWS::Kinesis::Stream, Properties: &p { ShardCount: &n !Ref N } }
  B: { Type: AWS::Kinesis::Stream, Properties: { ShardCount: *n, Other: &n 3 } }
  C: { Type: AWS::Kinesis::Stream, Properties: { <<: *p, ShardCount: *n } }`,
    });
    expect(text.match(/(?<=partitions: )\d+/g)).toEqual(['7', '7', '3']);
  });

  const NUMBERS = [
    '0',
    '-3',
    '0.5',
    '1.5',
    '1e-30',
    '11',
    '65',
    '501',
    '1001',
    '100002',
    '1000001',
    '1e12',
    '1e30',
    '1e308',
    '9'.repeat(25),
  ];

  test.each(Object.entries(SYSTEMS))('any number in %s gives a valid design or a refusal', async (_, files) => {
    const designs = new Map<string, string>();
    for (const [path, text] of Object.entries(files)) {
      const numbers = [...text.matchAll(/(?<=[\s=(]|\*\/)\d+(?![\d.]|":)/g)];
      const choices = await fc.sample(fc.constantFrom(...NUMBERS), { seed: 1, numRuns: numbers.length });
      for (const [position, { 0: old, index }] of numbers.entries()) {
        for (const number of isCampaign ? NUMBERS : [choices[position]!]) {
          const changed = text.slice(0, index) + number + text.slice(index + old.length);
          try {
            designs.set(importFiles({ ...files, [path]: changed }, sourcesOf(files)).text, `${text.slice(index - 30, index)}${number}`);
          } catch (error) {
            if (!(error instanceof ImportError)) throw error;
            expect(error.message).toMatch(/the limit (?:is|for numbers|of 1,024 instances)|^no components|reads up to version/);
          }
        }
      }
    }
    const errors: string[] = [];
    for (const [text, change] of designs) {
      const { findings } = await loadArchitecture(services, { uri: 'file:///design.arch', text });
      errors.push(...findings.filter(({ severity }) => severity === 'error').map(({ message }) => `${change}: ${message}`));
    }
    expect(errors).toEqual([]);
  });

  test.each([
    [{ format_version: '2.0', terraform_version: '2.0.0', planned_values: {} }, "version 2 of Terraform's JSON format"],
    [{ format_version: '10.1', terraform_version: '9.0.0', renamed: {} }, "version 10 of Terraform's JSON format"],
    [{ version: 5, terraform_version: '2.0.0', lineage: 'a' }, "version 5 of Terraform's state format"],
  ])('an unknown major version is refused: %j', (document, message) => {
    for (const path of ['a.json', '.']) expect(() => importFiles({ 'a.json': document }, [path])).toThrow(`a.json:1: this is ${message}`);
  });
});
