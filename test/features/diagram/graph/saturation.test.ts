import { expect, test } from 'vitest';
import { drawCard } from '../../../../src/features/diagram/drawing/draw-card.js';
import { heatLabel } from '../../../../src/features/diagram/drawing/badges.js';
import { LIGHT } from '../../../../src/features/diagram/drawing/theme.js';
import { cardOf } from '../../../../src/features/diagram/graph/collapse.js';
import { graphOf } from '../../../../src/features/diagram/graph/graph-of.js';
import type { DiagramGraph, DiagramNode } from '../../../../src/features/diagram/graph/graph.js';
import { atPoint, playbackOf } from '../../../../src/features/diagram/graph/run-playback.js';
import { withWhatIf } from '../../../../src/features/diagram/graph/what-if.js';
import { cardSize } from '../../../../src/features/diagram/layout/sizes.js';
import { hintOf } from '../../../../src/features/report/hints.js';
import { readResults } from '../../../../src/features/report/run-file.js';
import { summaryOf } from '../../../../src/features/report/run-summary.js';
import { design, simulated, solved } from '../../../catalogue/kinds/design.js';

const graph = async (text: string): Promise<DiagramGraph> =>
  graphOf(await design(text), { results: await solved(text), findings: [], view: null });
const card = ({ nodes }: DiagramGraph, name: string): DiagramNode => nodes.find(({ id }) => id === name) ?? expect.fail();

/** The 2 consumers get 20/s × 420ms = 8.4 seconds of work a second. */
const MAIL = `users fans { rate: 20/s }\napp_server api { replicas: 2 }\nmessage_queue jobs { engine: sqs }
  worker mailer { replicas: 2  time: 20ms }\nexternal_service mail { time: 400ms }\nflow send { fans -> api ~> jobs -> mailer -> mail }`;

test('a worker that waits for a provider is overloaded in every view, and its queue has a lag', async () => {
  const [file, results] = [await graph(MAIL), await solved(MAIL)];
  const mailer = card(file, 'mailer');
  expect(mailer.description).toContain('saturation 420% (consumers), overloaded');
  expect(JSON.stringify(drawCard(mailer, 0, { x: 0, y: 0, ...cardSize(mailer) }, LIGHT, null))).toMatch(/"420%".*"consumers"/);
  expect(card(file, 'jobs').badges[0]).toEqual({ title: 'lag', text: 'grows', level: 'bad' });
  expect(card(await graph(MAIL.replace('20/s', '2/s')), 'jobs').badges[0]).toEqual({ title: 'lag', text: 'steady', level: 'plain' });
  expect(card(await graph(MAIL.replace(' -> mailer -> mail', '')), 'jobs').description).not.toContain('steady');
  expect(heatLabel(cardOf(card(file, 'fans'), [{ ...card(file, 'api'), heat: 1 }, mailer], [], null))).toBe('420%');
  expect(heatLabel(card(withWhatIf(file, await graph(MAIL.replace('20/s', '10/s')), new Map()), 'mailer'))).toBe('420→210%');
  expect(hintOf(results, 'mailer')).toMatch(/^consumers 420%/);
  expect(hintOf(results, 'jobs')).toContain('lag grows');
});

test('a run shows the lag that has piled up', async () => {
  const run = await simulated(`${MAIL}\nscenario s { duration: 1m\n at 1s: slow api by 2x }`, { scenario: 's' });
  const playback = playbackOf(run) ?? expect.fail();
  const { text, level } = card(atPoint(await graph(MAIL), playback, playback.points - 1), 'jobs').badges[0] ?? {};
  expect(Number(text) / (60 * (20 - 2 / 0.42))).toBeCloseTo(1, 1);
  expect(level).toBe('bad');
  expect(
    summaryOf(run)
      .map((each) => each.text)
      .join('\n'),
  ).toMatch(/mailer is overloaded: requests need \d+% of its consumers .*4[0-4]\d%.*\njobs has a lag that grows by 1[45]/);
});

const LOSS = `users u { rate: 250/s }\napp_server api { replicas: 4  time: 10ms }\nflow f { u -> api }
  scenario s { duration: 1m\n at 30s: fail api.replica(1) }`;

test('a dead machine is not idle, and a run without saturation shows its utilisation', async () => {
  const [file, run] = [await graph(LOSS), await simulated(LOSS, { scenario: 's' })];
  const text = JSON.stringify(run, (key, value: unknown) => (/(?:saturation|^resources)$/.test(key) ? undefined : value));
  const released = readResults(JSON.parse(text)) ?? expect.fail();
  const heats = [run, released].map((each) => {
    const playback = playbackOf(each) ?? expect.fail();
    const last = Array.from({ length: 10 }, (_, back) => card(atPoint(file, playback, playback.points - 1 - back), 'api').heat ?? 0);
    return last.reduce((sum, heat) => sum + heat / last.length, 0);
  });
  expect(heats).toEqual([expect.closeTo(2.5 / 3, 1), expect.closeTo(2.5 / 4, 1)]);
  const played = playbackOf(run) ?? expect.fail();
  const cards = Array.from({ length: played.points }, (_, point) => card(atPoint(file, played, point), 'api'));
  const peak = Math.round(100 * Math.max(...cards.map(({ measured }) => measured.saturation?.ratio ?? 0)));
  expect(summaryOf(run).at(-1)?.text).toMatch(new RegExp(`^api has the highest saturation, cpu ${peak}% at [345]\\d`));
  expect(summaryOf(released).at(-1)?.text).toMatch(/^api has the highest utilisation, 6\d% on average/);
});

test('the edges of a flow without answers have their rate, and those of a healthy flow no errors', async () => {
  const { edges } = await graph(`users fans { rate: 150/s }\nusers staff { rate: 10/s }\napi_gateway gateway
    app_server api { replicas: 2  time: 20ms }\napp_server admin\nflow buy { fans -> gateway -> api }\nflow edit { staff -> gateway -> admin }`);
  expect(edges.filter(({ to }) => to === 'gateway').map(({ from, rate, errors }) => [from, rate, errors])).toEqual([
    ['fans', expect.closeTo(150), expect.closeTo(1)],
    ['staff', expect.closeTo(10), expect.closeTo(0)],
  ]);
});

test('an overload lowers only the rate of the edge behind it', async () => {
  const { edges } = await graph(`users u { rate: 240/s }\napp_server orders { time: 10ms }\napp_server seats { time: 1ms }
    flow hold { u -> seats }\nflow buy { u -> orders -> seats }`);
  expect(edges.filter(({ to }) => to === 'seats').map(({ rate }) => rate)).toEqual([expect.closeTo(120), expect.closeTo(100)]);
});
