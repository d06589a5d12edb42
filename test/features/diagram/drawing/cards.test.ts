import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/index.js';
import { drawCard } from '../../../../src/features/diagram/drawing/draw-card.js';
import { drawPlace } from '../../../../src/features/diagram/drawing/draw-place.js';
import { drawMapNames } from '../../../../src/features/diagram/drawing/draw-map.js';
import { widthOf } from '../../../../src/features/diagram/drawing/text.js';
import { NOT_MEASURED } from '../../../../src/features/diagram/graph/run-playback.js';
import {
  cardTextSize,
  graphOf,
  inRows,
  LIGHT,
  machinesText,
  type DiagramNode,
  type SvgElement,
} from '../../../../src/features/diagram/index.js';
import { cardSize, detailOf, placeSize } from '../../../../src/features/diagram/layout/sizes.js';
import { design } from '../../../catalogue/kinds/design.js';
import { nodeOf, sure } from '../random.js';

const NAMES = [
  'db',
  'recommendationservice',
  'productcatalogservice',
  'opentelemetry_collector_gateway',
  'snuba_subscription_consumer_generic_metrics_distributions',
  'ProductionCheckoutStackOrderProcessingFunctionEventSourceMapping7A1B2C3D',
  'w'.repeat(63),
  'Payment provider of the marketplace in South America',
];

function flat(root: SvgElement): SvgElement[] {
  return [root, ...root.children.flatMap(flat)];
}

const letters = (texts: readonly (string | null)[]): string => texts.join('').replaceAll(' ', '');

describe.each(NAMES)('the name %s', (name) => {
  test.each([null, 0.5])('is whole and inside its card at every zoom, with the heat %s', (heat) => {
    const node = nodeOf(name, { heat, badges: [] });
    const box = { x: 0, y: 0, ...cardSize(node) };
    for (const zoom of [0.7, 0.5, 0.45, 0.41, 0.36, 0.33, 0.29]) {
      const size = cardTextSize(zoom);
      const drawn = flat(drawCard(node, 0, box, LIGHT, size));
      const near = drawn.filter(({ attributes }) => attributes.class === 'title');
      const afar = drawn.filter(({ attributes }) => attributes['font-weight'] === 500);
      for (const lines of [near, afar]) {
        expect(letters(lines.map(({ text }) => text))).toBe(letters([name]));
        for (const { attributes, text } of lines) {
          const natural = lines === near ? widthOf(text ?? '', 14, 'bold') : widthOf(text ?? '', size);
          const width = Number(attributes.textLength ?? natural);
          expect(Number(attributes.x) + width).toBeLessThanOrEqual(box.width);
          expect(Number(attributes.y)).toBeLessThanOrEqual(box.height);
          expect(width / natural).toBeGreaterThanOrEqual(0.5);
        }
      }
    }
  });

  test('is whole on a place, and whole or absent on the map', () => {
    const place = nodeOf(name, { container: true, heat: null, badges: [] });
    const header = flat(drawPlace(place, 0, { x: 0, y: 0, ...placeSize(place) }, [], LIGHT, 32));
    expect(header.filter(({ attributes }) => attributes['font-weight'] === 600).map(({ text }) => text)).toEqual([name, name]);
    const laidOut = inRows({ title: '', direction: 'right', nodes: [nodeOf(name)], edges: [] });
    const names = drawMapNames(laidOut, new Map(), LIGHT, 39).flatMap(flat);
    expect(['', letters([name])]).toContain(letters(names.map(({ text }) => text)));
  });

  test('is whole or absent below a title', () => {
    const detail = detailOf(nodeOf(name, { title: 'Title' }));
    expect([`${name} · app server`, name, 'app server']).toContain(detail);
  });
});

describe('the machines on a card', () => {
  async function nodesOf(text: string): Promise<(id: string) => DiagramNode> {
    const architecture = await design(text);
    const { nodes } = graphOf(architecture, { results: solveArchitecture(architecture), findings: [], view: null });
    return (id) => sure(nodes.find((node) => node.id === id));
  }

  test.each(['app_server', 'web_server'])('are those at which the autoscaling of an %s settles', async (kind) => {
    // 900/s × 20 ms keep 18 servers busy, which is 60 % of 30.
    const scaled = `${kind} s { replicas: 2  concurrency: 1  time: 20ms  scaling: { min: 2, max: 40 } }`;
    const node = (await nodesOf(`users u { rate: 900/s }\n${scaled}\nu -> s`))('s');
    expect([machinesText(node), node.heat]).toEqual([' ×30', expect.closeTo(0.6)]);
    expect(node.description).toContain('30 machines, autoscaling from 2 to 40');
    const played = { ...node, measured: NOT_MEASURED };
    expect([machinesText(played), cardSize(played)]).toEqual([' ×2–40', cardSize(node)]);
  });

  test('name standbys apart, also in a derived kind', async () => {
    const node = await nodesOf(`kind records extends sql_database { replicas: 2 }
      records derived
      sql_database plain { replicas: 2 }
      cache sharded { shards: 3  replicas: 2 }
      load_balancer passive { replicas: 2  redundancy: active_passive }
      load_balancer active { replicas: 2  redundancy: active_active }`);
    const texts = ['derived', 'plain', 'sharded', 'passive', 'active'].map((id) => machinesText(node(id)));
    expect(texts).toEqual([' ×1+2', ' ×1+2', ' ×3+3', ' ×1+1', ' ×2']);
  });
});
