import { escapeXml } from '../../../base/index.js';
import type { LaidOut } from '../layout/geometry.js';
import { render } from '../drawing/render.js';
import { attributeText, toSvgText } from '../drawing/svg.js';
import type { Theme } from '../drawing/theme.js';

/**
 * Writes the diagram as an HTML page for printing or saving as PDF. The sheet has the size of the diagram. The page loads no external
 * resources.
 */
export function toPage(laidOut: LaidOut, theme: Theme): string {
  const drawing = render(laidOut, theme);
  const [width, height] = [drawing.attributes.width ?? 0, drawing.attributes.height ?? 0].map(attributeText);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<title>${escapeXml(laidOut.graph.title) || 'Architecture'}</title>
<style>
@page { size: ${width}px ${height}px; margin: 0 }
html, body { margin: 0; print-color-adjust: exact; -webkit-print-color-adjust: exact }
svg { display: block; width: ${width}px; height: ${height}px; break-inside: avoid }
</style>
</head>
<body>
${toSvgText(drawing)}</body>
</html>
`;
}
