/** Compares the detection time of a simulated alert with the time at which Prometheus fires the exported rule. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design, simulated, value } from '../catalogue/kinds/design.js';
import { has } from '../support/platform.js';
import { sampled } from '../support/sample.js';
import { debianTools } from './debian.js';

const tools = await debianTools('promtool');
const root = mkdtempSync(path.join(os.tmpdir(), 'alert-times-'));
afterAll(() => {
  rmSync(root, { recursive: true, force: true });
});

/** Seconds between two scrapes, and between two evaluations. */
const INTERVAL = 15;
const START = 360;
const END = 780;
/** Seconds by which the random errors of a simulation may move a time. */
const NOISE = 5;

interface Case {
  readonly alert: string;
  /** Percent of the requests that fail. */
  readonly errors: number;
  readonly seconds: number;
}

const CASES: readonly Case[] = [
  { alert: 'for: 30s', errors: 90, seconds: 360 },
  { alert: 'for: 30s', errors: 12, seconds: 360 },
  { alert: 'for: 30s', errors: 90, seconds: 25 },
  { alert: 'for: 30s', errors: 90, seconds: 10 },
  { alert: 'for: 20s  window: 1m', errors: 12, seconds: 360 },
  { alert: 'for: 30s  window: 1m', errors: 90, seconds: 10 },
  { alert: 'for: 90s  window: 1m', errors: 90, seconds: 25 },
  { alert: 'window: 15s', errors: 90, seconds: 360 },
];

/** The seconds after the start of the fault at which a scrape is, and after that scrape at which an evaluation is. */
const PHASES = [1, 7, 14].flatMap((scrape) => [1, 7, 14].map((evaluation) => [scrape, evaluation] as const));

/** A test for promtool that expects no alert at any evaluation. Its failures name the times at which the alert fires. */
function silence({ errors, seconds }: Case, [scrape, evaluation]: readonly [number, number]): unknown {
  const counter = (count: (time: number) => number): string =>
    Array.from({ length: END }, (_, time) => ((time + evaluation) % INTERVAL === 0 ? String(count(time)) : '_')).join(' ');
  const failed = (time: number): number => errors * Math.max(0, Math.min(seconds, time - (START - evaluation - scrape)));
  return {
    interval: '1s',
    input_series: [
      { series: 'http_server_requests_total{flow="f",outcome="error"}', values: counter(failed) },
      { series: 'http_server_requests_total{flow="f",outcome="success"}', values: counter((time) => 100 * time - failed(time)) },
    ],
    alert_rule_test: Array.from({ length: END / INTERVAL }, (_, index) => ({ eval_time: `${index * INTERVAL}s`, alertname: 'Failing' })),
  };
}

if (has({ what: 'promtool', isMet: tools !== null })) {
  test.each(CASES)('an alert with $alert sees $errors% errors for $seconds s when Prometheus does', async (each) => {
    const text = `users u { rate: 100/s } app_server api { time: 1ms  instrument: [metrics] } flow f { u -> api }
      prometheus p { scrape_interval: ${INTERVAL}s  evaluation_interval: ${INTERVAL}s }
      alert failing { when: errors(f) > 5%  notify: "oncall"  ${each.alert} }
      scenario z { duration: 8m  at 60s: fail ${each.errors}% of api for ${each.seconds}s }`;
    const folder = mkdtempSync(path.join(root, 'case-'));
    const rules = exportArchitecture(await design(text), 'monitoring').files.find((file) => file.path === 'rules.yml');
    writeFileSync(path.join(folder, 'rules.yml'), rules?.text ?? '');
    const fired: number[] = [];
    const phases = sampled(`phases of ${JSON.stringify(each)}`, PHASES, 2);
    for (const phase of phases) {
      const tests = { rule_files: ['rules.yml'], evaluation_interval: `${INTERVAL}s`, tests: [silence(each, phase)] };
      writeFileSync(path.join(folder, 'silence.yml'), JSON.stringify(tests));
      const { stdout, stderr, code } = await tools('promtool', ['test', 'rules', 'silence.yml'], folder);
      const [, minutes, seconds] = /Failing, time: (?:(\d+)m)?(?:(\d+)s)?/.exec(stdout + stderr) ?? [];
      if (code !== 0) fired.push(60 * Number(minutes ?? 0) + Number(seconds ?? 0) - (START - phase[0] - phase[1]));
    }
    const results = await simulated(text, { scenario: 'z', replications: 2 });
    const pages = value(results, 'components.failing.pages');
    expect(fired).toHaveLength(pages * phases.length);
    if (pages === 0) return;
    const detection = value(results, 'components.failing.detection_time');
    expect(Math.max(...fired)).toBeLessThanOrEqual(detection + NOISE);
    expect(Math.min(...fired)).toBeGreaterThanOrEqual(detection - 2 * INTERVAL - NOISE);
  });
}
