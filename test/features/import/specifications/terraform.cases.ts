import { describe, expect, test } from 'vitest';
import { ImportError } from '../../../../src/features/import/system.js';
import { runs } from '../../../support/campaign.js';
import { imported, importFiles, type Files } from '../imported.js';
import { randomExpression, seeded, valueOf } from './expressions.js';

const namesIn = (files: Files): string[] => importFiles(files).components.map(({ origin }) => origin.replace('aws_sqs_queue.', ''));
const EITHER = `resource "aws_rds_cluster" "big" { count = local.clustered ? 1 : 0 }
resource "aws_db_instance" "small" { count = local.clustered ? 0 : 1 }
resource "aws_lambda_function" "export" {
  environment { variables = { DB_HOST = local.clustered ? aws_rds_cluster.big[0].endpoint : aws_db_instance.small[0].address } }
}`;

describe('the specification of Terraform', () => {
  test.each<[string, unknown]>([
    ['1 + 2 * 3 - -1 > 7 && !false ? "a" : "b"', 'a'],
    ['"a${1 + 1}\\n$${x} # y" /* z */', 'a2\n${x} # y'],
    ['<<T\n%{ for x in [1, 2] }${x}%{ if x < 2 },%{ else }.%{ endif }%{ endfor }\nT', '1,2.\n'],
    ['{ for k, v in { a = 1, "b" : 2 } : upper(k) => v if v > 1 }', { B: 2 }],
    ['{ for v in [1, 2, 3] : v % 2 => v... }', { 0: [2], 1: [1, 3] }],
    ['[{ a = [1] }, { a = [2] }][*].a[0]', [1, 2]],
    ['[{ a = [1] }, { a = [2] }].*.a[0]', [1]],
    ['merge([{ a = 1 }, { b = try({}.x, 2) }]...)', { a: 1, b: 2 }],
    ['<<-T\n    a\n\n      ${1}\n  T', 'a\n\n  1\n'],
    ['"a ${~ "b" ~} c\\U00000041"', 'abcA'],
    ['"%{ if true }${1}%{ endif }"', '1'],
    ['[{ b = 2, a = 1 } == { a = 1, b = 2 }, tolist(["a"]) == ["a"], 0.1 + 0.2 == 0.3]', [true, false, true]],
    [
      '[[for k, v in { b = 1, a = 2 } : k], [for k, v in toset(["y", "x"]) : k]]',
      [
        ['a', 'b'],
        ['x', 'y'],
      ],
    ],
    ['format("%02d %-3s|%q %%", 1, "a", "b")', '01 a  |"b" %'],
    ['[try(length({}.x), 5), try([{}.x], 6), can(regex("^a", "b")), lookup({ a = null }, "a", 1)]', [5, 6, false, null]],
    ['[regexall("(?i)A(\\\\d)", "a1 A2"), replace("a-b", "/(\\\\w)-/", "$1$1")]', [[['1'], ['2']], 'aab']],
    ['yamldecode("a: [1]").a[0]', 1],
  ])('the value of %s', (expression, value) => {
    expect(valueOf(expression)).toEqual(value);
  });

  test.each([
    'md5("a") == ""',
    'contains([md5("a")], "b")',
    'length(concat(fileset(".", "*"), []))',
    'length([for x in ["a"] : x if md5(x) == "b"])',
    'merge({ a = 1 }, transpose({})).b',
    '{}.missing',
    `can(regex("(a+)+$", "${'a'.repeat(60)}b"))`,
  ])('%s is unknown', (expression) => {
    expect(valueOf(expression)).toContain('⟦');
  });

  test('variables have their types, the defaults of optional attributes, and a null that is passed', () => {
    const queue = (name: string, condition: string): string => `resource "aws_sqs_queue" "${name}" { count = ${condition} ? 1 : 0 }\n`;
    expect(
      namesIn({
        'main.tf': 'module "m" {\n source = "./m"\n on = "true"\n all = { a = { n = "2" } }\n open = null\n closed = null\n}',
        'm/variables.tf.json': { variable: { '//': 'a comment', plain: { type: 'list(string)', default: [1, '${a}'] } } },
        'm/main.tf': `variable "on" { type = bool }
variable "all" { type = map(object({ n = number, inner = optional(object({ size = optional(number, 3) }), {}), none = optional(string) })) }
variable "open" { default = 1 }
variable "closed" {\n default = 1\n nullable = false\n}
${queue('a', 'var.on == true') + queue('b', 'var.all.a == { n = 2, inner = { size = 3 }, none = null }')}
${queue('c', 'var.open == null && var.closed == 1') + queue('d', 'var.plain == tolist(["1", "$${a}"])')}`,
      }),
    ).toEqual(['a', 'b', 'c', 'd'].map((name) => `module.m.${name}[0]`));
  });

  test('an override file merges with the block, whatever its name', () => {
    const { text } = importFiles({
      'a_override.tf': 'resource "aws_db_instance" "db" { instance_class = "db.t4g.large" }',
      'main.tf': 'resource "aws_db_instance" "db" {\n engine = "mysql"\n instance_class = "db.t4g.small"\n}',
    });
    expect(text).toMatch(/instance: "t4g.large"\s+engine: mysql/);
  });

  test('a deposed instance does not count', () => {
    const instances = [{ attributes: {} }, { deposed: '1', index_key: 1, attributes: {} }];
    const resources = [{ mode: 'managed', type: 'aws_db_instance', name: 'db', instances }];
    const { text, components } = importFiles({ 'a.tfstate': { version: 4, terraform_version: '1.9.0', resources } });
    expect([components.length, text.includes('shards')]).toEqual([1, false]);
  });

  test('an invalid file leaves out its folder, unless modules are below it', () => {
    const [valid, invalid] = ['resource "aws_sqs_queue" "q" {}', 'resource "a" "b" { {{ x }} }'];
    const { components, leftOut } = importFiles({ 'main.tf': valid, 'other/a.tf': invalid });
    expect([components.length, leftOut]).toEqual([1, [expect.stringContaining('other/a.tf:1: invalid HCL')]]);
    expect(() => importFiles({ 'main.tf': invalid, 'other/a.tf': valid })).toThrow('main.tf:1: invalid HCL');
  });

  test('one of two alternatives exists, and an unknown choice is reported', () => {
    const known = importFiles({ 'main.tf': `locals { clustered = length(regexall("aurora", "mysql")) > 0 }\n${EITHER}` });
    expect(known.calls.map(({ to }) => to)).toEqual(['small']);
    const { text, questions } = importFiles({
      'main.tf': `locals { clustered = md5("a") == "b" }\n${EITHER}\nresource "aws_sqs_queue" "q" { for_each = fileset(".", "*") }`,
    });
    expect(text).toMatch(/assumed export -> big/);
    for (const part of [
      'main.tf:1: the result of `md5` is not computed',
      'Which address is in DB_HOST',
      'main.tf:7: how many of aws_sqs_queue.q',
    ])
      expect(questions.join('\n')).toContain(part);
  });

  test('damaged HCL gives a value, or an error with its line', () => {
    const pick = seeded(1);
    const pieces = [
      '"',
      '${',
      '%{',
      '~}',
      '}',
      '{',
      '[',
      ']',
      '(',
      ')',
      '<<-E\n',
      '\n',
      '\\',
      '\\U',
      '/*',
      '#',
      '...',
      '.*',
      '=>',
      'for ',
      '::',
      '\0',
      '\ud800',
      '1e999',
      'null',
      ',',
    ];
    const outcomes = new Set<string>();
    for (let run = 0; run < runs(1500, 300_000); run++) {
      let written = randomExpression(pick);
      for (let edits = pick(4); edits > 0; edits--) {
        const offset = pick(written.length + 1);
        const inserted = [pieces[pick(pieces.length)], '', written.slice(pick(offset), offset)][pick(3)] ?? '';
        written = written.slice(0, offset) + inserted + written.slice(offset + pick(4));
      }
      try {
        valueOf(written);
        outcomes.add('value');
      } catch (error) {
        if (!(error instanceof ImportError)) throw new Error(JSON.stringify(written), { cause: error });
        expect(error.message, written).toMatch(/^a\.tf:\d+: invalid HCL|exceeds the limit/);
        outcomes.add('error');
      }
    }
    expect(outcomes.size).toBe(2);
  });
});

test('parameters of Systems Manager join stacks, and a function that may only read does not write', async () => {
  const { calls, text } = await imported({
    'a.yaml': `Parameters:
  Url: { Type: 'AWS::SSM::Parameter::Value<String>', Default: /shop/url }
Resources:
  Items: { Type: 'AWS::DynamoDB::Table' }
  Show:
    Type: AWS::Serverless::Function
    Properties:
      Environment: { Variables: { TABLE: !Ref Items, PRICE_URL: !Ref Url } }
      Policies: [DynamoDBReadPolicy: { TableName: !Ref Items }]
  Audit:
    Type: AWS::Serverless::Function
    Properties:
      Environment: { Variables: { PRICE_URL: '{{resolve:ssm:/shop/url:2}}' } }
      Events: { Changes: { Type: DynamoDB, Properties: { Stream: !GetAtt Items.StreamArn } } }`,
    'b.yaml': `Resources:
  Prices: { Type: 'AWS::Serverless::Function', Properties: { Events: { Get: { Type: Api } } } }
  Address: { Type: 'AWS::SSM::Parameter', Properties: { Name: /shop/url, Value: !Sub 'https://\${ServerlessRestApi}/live' } }`,
  });
  expect(calls).toEqual(expect.arrayContaining(['show -> api', 'audit -> api', 'items -> audit']));
  expect(text).toContain('show -> items: read');
});
