import { expect, test } from 'vitest';
import { viewOf } from '../../../src/features/rehearsal/panel/view.js';
import { constructedRehearsal } from './panel-fixture.js';

const rehearsal = await constructedRehearsal();
const view = viewOf(rehearsal);

test('the charts cover the whole duration, and only a queue has a lag', () => {
  expect(view.charts.map(({ lines }) => lines.map(({ name }) => name))).toEqual([['order'], ['order'], ['jobs']]);
  expect(view.charts[0]?.lines[0]?.measured).toEqual([4, 6, 5, ...Array<null>(17).fill(null)]);
});

test('the band of an unplayed fault says so', () => {
  expect(view.faults.map(({ text }) => text)).toEqual(['fail api', 'pause mailer (not played)']);
});

test('the outcome is that of the measurements', () => {
  expect(view.outcome).toEqual({ tone: 'warning', text: '1 expectation is not known' });
});

test('an unanswered flow is not green, although the expectations hold', () => {
  const verdicts = rehearsal.verdicts.map((pair) => ({ ...pair, measured: { ...pair.measured, passed: true } }));
  const holding = { ...rehearsal, verdicts, unplayedFaults: [], differences: [] };
  expect(viewOf(holding).outcome?.tone).toBe('good');
  expect(viewOf({ ...holding, unansweredFlows: ['order'] })).toMatchObject({
    outcome: { tone: 'warning' },
    warnings: [
      'The flow order never got a good answer.',
      'Your service must answer each flow with 2xx, or with the status of its sample request.',
    ],
  });
});

test('a failed probe and a crash are red without any verdict', () => {
  const problem = { type: 'status', expected: null, failed: 2, sent: 2 } as const;
  const exchange = { request: 'PUT /orders/1', sentBody: 'a\r\nb\n', answer: { status: 302, location: '/login', body: '' } };
  const failedProbe = { flow: 'order', component: 'api', setup: null, isSample: false, standIn: null, ...exchange, problem, log: 'a\nb' };
  expect(viewOf({ ...rehearsal, verdicts: [], unansweredFlows: ['order'], failedProbe })).toMatchObject({
    outcome: { tone: 'bad', text: '1 flow failed the probe' },
    warnings: expect.arrayContaining([
      String.raw`Sent body: a\r\nb\n`,
      'Location: /login',
      expect.stringContaining('--requests'),
      'The end of the log of api:\na\nb',
    ]),
  });
  const crashed = viewOf({ ...rehearsal, verdicts: [], crashes: [{ process: 'api', at: 1, log: 'Error: lost' }] });
  expect(crashed.outcome).toEqual({ tone: 'bad', text: '1 replica crashed' });
  expect(crashed.warnings).toContain('The end of the log of api:\nError: lost');
});

test('a command can replace only a program', () => {
  expect(view.replaceable).toEqual(['api', 'mailer']);
});
