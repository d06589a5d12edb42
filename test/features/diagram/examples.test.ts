import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadArchitecture } from '../../../language/index.js';
import { elkInProcess } from '../../../src/features/diagram/layout/elk-in-process.js';
import { graphOf, layout, LIGHT, render, toSvgText, withMarks, type DiagramGraph } from '../../../src/features/diagram/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import type { Architecture } from '../../../src/model/index.js';
import { boxes, crooked, crossing, misplaced } from './faults.js';
import { sure } from './random.js';
import { services } from '../../language/reading.js';

async function read(text: string): Promise<Architecture> {
  const { architecture, findings } = await loadArchitecture(services, { uri: 'file:///example.arch', text });
  expect(findings.filter((finding) => finding.severity === 'error')).toEqual([]);
  return sure(architecture ?? undefined);
}

async function graphOfText(text: string, view: string | null = null): Promise<DiagramGraph> {
  const architecture = await read(text);
  return graphOf(architecture, { results: solveArchitecture(architecture), findings: [], view });
}

const example = (name: string): string => readFileSync(new URL(`../../../examples/${name}.arch`, import.meta.url), 'utf8');

describe.each(['first', 'shop'])('examples/%s.arch', (name) => {
  test('is drawn with its metrics and without overlaps', async () => {
    const laidOut = await layout(await graphOfText(example(name)), elkInProcess());
    expect(laidOut.notice).toBeNull();
    expect([...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))]).toEqual([]);
    const drawn = toSvgText(render(laidOut, LIGHT));
    expect(drawn).toMatch(/>p99 [\d.]+ms<\/text>/);
    expect(drawn).toMatch(/>\d+%<\/text>/);
  });
});

test('the equal channels of the notifications stand in a row', async () => {
  const all = boxes(await layout(withMarks(await graphOfText(example('notifications'))), elkInProcess()));
  expect(new Set(['pushes', 'emails', 'texts'].map((id) => sure(all.get(id)).y)).size).toBe(1);
});

describe('a view in a file', () => {
  const shop = example('shop');
  const shown = async (body: string): Promise<string[]> =>
    (await graphOfText(`${shop}\nview v { ${body} }`, 'v')).nodes.map((node) => node.id).sort();

  test('with all components shows them in its direction', async () => {
    const graph = await graphOfText(shop, 'overview');
    expect(graph).toMatchObject({ title: 'The shop at a glance', direction: 'right' });
    expect(graph.nodes).toHaveLength((await read(shop)).components.length);
  });

  test('of some kinds shows those components inside their region', async () => {
    expect(await shown('include: kind(sql_database, cache)')).toEqual(['orders', 'product_cache', 'virginia']);
  });

  test('with neighbours also shows directly connected components', async () => {
    expect(await shown('include: kind(sql_database)  neighbours: on')).toEqual(['api', 'orders', 'orders_data', 'virginia']);
  });

  test('omits excluded components', async () => {
    expect(await shown('include: *  exclude: kind(dataset)')).not.toContain('products');
  });
});

test('a component with a written rate of 0 is drawn as idle, and one that nothing calls without a metric', async () => {
  const drawn = toSvgText(
    render(
      await layout(
        await graphOfText(`${example('first')}\napp_server unused\napp_server spare\nusers none { rate: 0/s }\nnone -> spare`),
        elkInProcess(),
      ),
      LIGHT,
    ),
  );
  expect(drawn.match(/>(?:idle|0%)<\/text>/g)).toEqual(['>idle</text>']);
});

test('an architecture without results is drawn without metrics', async () => {
  const graph = graphOf(await read(example('shop')), { results: null, findings: [], view: null });
  expect(graph.nodes.every((node) => node.badges.length === 0 && node.heat === null)).toBe(true);
});
