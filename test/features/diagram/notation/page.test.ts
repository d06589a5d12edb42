import { expect, test } from 'vitest';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { FORMATS, graphOf, layout, LIGHT } from '../../../../src/features/diagram/index.js';
import { newPage } from '../../../support/browser.js';
import { SHOP, SHOP_RESULTS } from '../shop.js';

test('the page for printing is one sheet with the size of the diagram, and loads no resources', async () => {
  const graph = { ...graphOf(SHOP, { results: SHOP_RESULTS, findings: [], view: null }), title: '</title><script>top.hacked = 1</script>' };
  const drawn = await layout(graph, elkInProcess());
  const page = await newPage();
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.setContent(FORMATS.html.write(drawn, LIGHT));
  expect(await page.title()).toBe(graph.title);
  expect(await page.locator('script').count()).toBe(0);
  expect(await page.locator('g.node').count()).toBe(graph.nodes.length);
  expect(requests).toEqual([]);
  const pdf = (await page.pdf({ preferCSSPageSize: true, printBackground: true })).toString('latin1');
  expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
  // A pixel is 0.75 points.
  const [, width = '', height = ''] = /\/MediaBox\s*\[\s*0 0 ([\d.]+) ([\d.]+)/.exec(pdf) ?? [];
  const svg = page.locator('svg');
  expect(Math.abs(Number(width) - 0.75 * Number(await svg.getAttribute('width')))).toBeLessThan(2);
  expect(Math.abs(Number(height) - 0.75 * Number(await svg.getAttribute('height')))).toBeLessThan(2);
});
