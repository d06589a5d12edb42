// Draws a diagram with D2 and with Mermaid, each with its default layout and theme. The first run installs both.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../bundle.mjs';

export const PEERS = { '@terrastruct/d2': '0.1.33', mermaid: '13.0.0' };
const FOLDER = path.join(root, 'node_modules', '.cache', 'layout-peers');
const fileOf = (...parts) => path.join(FOLDER, 'node_modules', ...parts);

export function installPeers() {
  const versionOf = (name) =>
    fs.existsSync(fileOf(name, 'package.json')) && JSON.parse(fs.readFileSync(fileOf(name, 'package.json'), 'utf8')).version;
  if (Object.entries(PEERS).every(([name, version]) => versionOf(name) === version)) return;
  fs.mkdirSync(FOLDER, { recursive: true });
  fs.writeFileSync(path.join(FOLDER, 'package.json'), JSON.stringify({ private: true, dependencies: PEERS }));
  execFileSync('npm', ['install', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: FOLDER, stdio: 'inherit' });
}

/** Returns a function from D2 text to its picture. */
export async function startD2() {
  const { D2 } = await import(pathToFileURL(fileOf('@terrastruct/d2/dist/node-esm/index.js')).href);
  const d2 = new D2();
  return async (text) => {
    const { diagram, renderOptions } = await d2.compile(text);
    const { shapes, connections } = diagram;
    const lines = connections.map(({ route, isCurve }) => (isCurve ? flattened(route) : route));
    const corners = shapes.flatMap(({ pos, width, height }) => [pos, { x: pos.x + width, y: pos.y + height }]);
    const [xs, ys] = ['x', 'y'].map((axis) => [...corners, ...lines.flat()].map((point) => point[axis]));
    const [left, top] = [Math.min(...xs), Math.min(...ys)];
    const cards = shapes.filter(({ id }) => !shapes.some((other) => other.id.startsWith(`${id}.`)));
    return {
      width: Math.max(...xs) - left,
      height: Math.max(...ys) - top,
      cards: new Map(cards.map(({ id, pos, width, height }) => [id, { x: pos.x - left, y: pos.y - top, width, height }])),
      lines,
      textAt: () => cards[0].fontSize,
      svg: () => d2.render(diagram, { ...renderOptions, pad: 0 }),
    };
  };
}

/** Points along a chain of cubic Bézier curves. */
function flattened(route) {
  const points = [route[0]];
  for (let start = 0; start + 3 < route.length; start += 3) {
    for (const t of [0.25, 0.5, 0.75, 1]) {
      const weights = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t ** 2 * (1 - t), t ** 3];
      const at = (axis) => weights.reduce((sum, weight, index) => sum + weight * route[start + index][axis], 0);
      points.push({ x: at('x'), y: at('y') });
    }
  }
  return points;
}

/** Opens a page with `window.mermaid`. */
export async function mermaidPage(browser) {
  const page = await browser.newPage();
  await page.addScriptTag({ path: fileOf('mermaid/dist/mermaid.min.js') });
  return page;
}

/** Returns a function from Mermaid text to its picture. */
export async function startMermaid(browser) {
  const page = await mermaidPage(browser);
  return async (text) => {
    const { cards, fontSize, svg, ...picture } = await page.evaluate(renderMermaid, text);
    return { ...picture, cards: new Map(cards), textAt: () => fontSize, svg: () => svg };
  };
}

/** Runs in the page. */
async function renderMermaid(text) {
  window.mermaid.initialize({ startOnLoad: false, maxEdges: 5000, maxTextSize: 1e6, flowchart: { useMaxWidth: false } });
  document.body.replaceChildren();
  // oxlint-disable-next-line no-restricted-properties -- Mermaid returns markup, and the designs are our own.
  document.body.innerHTML = (await window.mermaid.render('picture', text)).svg;
  const svg = document.querySelector('svg');
  const { left, top, width, height } = svg.getBoundingClientRect();
  const cards = [...svg.querySelectorAll('g.node')].map((node) => {
    const box = node.getBoundingClientRect();
    return [node.dataset.id, { x: box.left - left, y: box.top - top, width: box.width, height: box.height }];
  });
  const lines = [...svg.querySelectorAll('.flowchart-link > path:not(.marker)')].map((line) => {
    const [length, matrix] = [line.getTotalLength(), line.getScreenCTM()];
    const steps = Math.min(60, Math.ceil(length / 12));
    return Array.from({ length: steps + 1 }, (_, step) => {
      const { x, y } = DOMPoint.fromPoint(line.getPointAtLength((length * step) / steps)).matrixTransform(matrix);
      return { x, y };
    });
  });
  const fontSize = parseFloat(getComputedStyle(svg.querySelector('g.node .nodeLabel, g.node text')).fontSize);
  return { width, height, cards, lines, fontSize, svg: new XMLSerializer().serializeToString(svg) };
}
