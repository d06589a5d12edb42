import { describe, expect, test } from 'vitest';
import { configurationOf, applySeverities, type Severities } from '../../../src/features/checks/index.js';
import type { Finding, Severity } from '../../../src/model/index.js';

const finding = (code: string, severity: Severity): Finding => ({
  code,
  severity,
  message: code,
  source: { file: 'file:///a.arch', start: { line: 0, character: 0 }, end: { line: 0, character: 0 } },
  fixes: [],
});
const FOUND = [
  finding('cache/no-ttl', 'warning'),
  finding('cache/too-small', 'warning'),
  finding('deprecated', 'warning'),
  finding('unknown-kind', 'error'),
];
const after = (severities: Severities): string[] => applySeverities(FOUND, severities).map(({ code, severity }) => `${code} ${severity}`);

describe('severities', () => {
  test('are those of the rules without a configuration', () => {
    expect(applySeverities(FOUND, {})).toEqual(FOUND);
  });

  test('can be set by code and by subject, where the code takes precedence', () => {
    expect(after({ 'cache/no-ttl': 'error' })[0]).toBe('cache/no-ttl error');
    expect(after({ 'cache/*': 'off' })).toEqual(['deprecated warning', 'unknown-kind error']);
    expect(after({ 'cache/*': 'hint', 'cache/no-ttl': 'off', deprecated: 'info' })).toEqual([
      'cache/too-small hint',
      'deprecated info',
      'unknown-kind error',
    ]);
  });

  test('cannot hide errors in the text', () => {
    expect(after({ 'unknown-kind': 'off' })).toContain('unknown-kind error');
  });
});

describe('the configuration file', () => {
  const FILES = new Map([
    ['file:///home/me/.archrc.json', '{ "checks": { "severity": { "cache/no-ttl": "off" } } }'],
    ['file:///home/me/shop/.archrc.json', '{ "$schema": "x", "checks": { "severity": { "cache/*": "error" } } }'],
    [
      'file:///home/old/.archrc.json',
      '{ "checks": { "severity": { "cache/nothing": "off", "cash/*": "off", "cache/*": "off", "deprecated": "off" } } }',
    ],
  ]);
  const of = (file: string) => configurationOf(file, (uri) => Promise.resolve(FILES.get(uri)));

  test('of the nearest folder applies', async () => {
    expect(await of('file:///home/me/shop/eu/main.arch')).toEqual({ severities: { 'cache/*': 'error' }, findings: [] });
    expect(await of('file:///home/me/main.arch')).toEqual({ severities: { 'cache/no-ttl': 'off' }, findings: [] });
    expect(await of('file:///home/you/main.arch')).toEqual({ severities: {}, findings: [] });
    expect(await of('untitled:Untitled-1')).toEqual({ severities: {}, findings: [] });
  });

  test('with an unknown rule gives a warning and keeps its other entries', async () => {
    const { severities, findings } = await of('file:///home/old/main.arch');
    expect(Object.keys(severities)).toHaveLength(4);
    expect(findings.map(({ message }) => message)).toEqual(['`cache/nothing` is not a rule', '`cash/*` is not a rule']);
  });

  test('may contain comments, trailing commas and severities in capitals', async () => {
    const text = '{ // ours\n "checks": { "severity": { "cache/no-ttl": "Off", /* later */ "sql/*": "error", }, }, }';
    expect(await parsed(text)).toEqual({ severities: { 'cache/no-ttl': 'off', 'sql/*': 'error' }, findings: [] });
  });

  test.each([
    ['{\n "checks": { "severity": { "sql/*": "off" } },\n "owner": "web" }', '2:1 `owner` is not a setting'],
    ['{ "checks": {\n "severities": 1, "severity": { "sql/*": "off" } } }', '1:1 `severities` is not a setting; did you mean `severity`?'],
    [
      '{ "checks": { "severity": { "sql/*": "off",\n "cache/no-ttl": "warn" } } }',
      '1:17 `"warn"` is not a severity; write one of `"off"`, `"hint"`, `"info"`, `"warning"`, `"error"`',
    ],
  ])('ignores an entry with an unknown key or value: %j', async (text, expected) => {
    const { severities, findings } = await parsed(text);
    expect(severities).toEqual({ 'sql/*': 'off' });
    expect(findings.map(shown)).toEqual([`warning ${expected}`]);
  });

  test.each([
    ['{ "checks": ', '0:12 The file ends too early: a value, a quote or a bracket is missing'],
    ['', '0:0 The file is empty; write `{}` for no settings'],
    ['[]', '0:0 Expected an object: `{ … }`'],
    ['{\n  "checks": { "severity": {\n    "a": "off"\n    "b": "off" } } }', '3:4 Unexpected `"b"`; a comma may be missing before it'],
    ["{\r\n 'checks': {} }", "1:1 Unexpected `'`; strings need double quotes"],
    ['{ "checks": {} } }', '0:17 Unexpected `}` after the end of the settings'],
    ['{ "checks" {} }', '0:11 Unexpected `{`; a colon may be missing before it'],
    ['{ "checks": { "severity": { "a" "off" } } }', '0:32 Unexpected `"off"`; a colon may be missing before it'],
    ['{ "checks": "off }', '0:18 The file ends too early: a value, a quote or a bracket is missing'],
  ])('with a syntax error sets nothing: %j', async (text, expected) => {
    const { severities, findings } = await parsed(text);
    expect(severities).toEqual({});
    expect(findings.map(shown)).toEqual([`error ${expected}`]);
    expect(findings[0]?.source.file).toBe('file:///home/.archrc.json');
  });

  test('that cannot be read is an error', async () => {
    const { findings } = await configurationOf('file:///home/main.arch', () => Promise.resolve({ error: 'is not a text file' }));
    expect(findings.map(shown)).toEqual(['error 0:0 The file is not a text file']);
  });
});

/** Reads a configuration with the given text. */
function parsed(text: string): ReturnType<typeof configurationOf> {
  return configurationOf('file:///home/main.arch', (uri) => Promise.resolve(uri === 'file:///home/.archrc.json' ? text : undefined));
}

function shown({ severity, message, source: { start } }: Finding): string {
  return `${severity} ${start.line}:${start.character} ${message}`;
}
