import { escapeHtml } from '../../base/index.js';
import { linkScript } from '../../base/link-script.js';
import { hashOf } from '../../features/report/share-page.js';
import { PANEL_ASSETS, WORKBENCH_POLICY } from '../workbench/policy.js';
import { idOfPart, type Part, type SharedDesign } from './design.js';
import { packed } from './packing.js';
import { relocated } from './relocate.js';

export interface PageContent {
  readonly design: SharedDesign;
  /** The diagram as SVG, for a reader without JavaScript. Null when it is too large for a picture. */
  readonly picture: string | null;
  /** The version of Spandrel. */
  readonly version: string;
}

/**
 * Renders a design as one HTML file with the language server, the panels and the licences of their packages. Its content security policy
 * allows no request. `read` returns the text of a file of dist/.
 */
export async function interactivePage({ design, picture, version }: PageContent, read: (path: string) => Promise<string>): Promise<string> {
  // In a script element, a comment mark can hide the end tag.
  const script = (await read('webview/page.js')).replaceAll('<!--', '\\x3C!--');
  const style = await read('webview/page.css');
  const part = async (name: Part, text: string | Promise<string>): Promise<string> =>
    `<script type="application/gzip" id="${idOfPart(name)}">${await packed(await text)}</script>`;
  const parts = await Promise.all([
    part('design', JSON.stringify(relocated(design))),
    part('server', linkScript('browser-server.cjs', read)),
    ...PANEL_ASSETS.map((name) => part(name, read(`webview/${name}`))),
  ]);
  const sources = {
    'default-src': ["'none'"],
    ...WORKBENCH_POLICY,
    'script-src': [`'${await hashOf(script)}'`, "'wasm-unsafe-eval'", ...WORKBENCH_POLICY['script-src']],
    'style-src': [`'${await hashOf(style)}'`],
    'base-uri': ["'none'"],
    'form-action': ["'none'"],
  };
  const policy = Object.entries(sources).map(([directive, allowed]) => [directive, ...allowed].join(' '));
  const title = escapeHtml(design.title);
  const image = `<img alt="Architecture diagram of ${title}" src="data:image/svg+xml,${escapeHtml(picture?.replace(/[%#\t\n\r]/g, encodeURIComponent) ?? '')}">`;
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${escapeHtml(policy.join('; '))}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Spandrel ${escapeHtml(version)}">
<title>${title}</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<header>
<h1>${title}</h1>
<button type="button" popovertarget="about">About</button>
<section id="about" popover aria-label="About this page" tabindex="0">
<p>Written by Spandrel ${escapeHtml(version)}. This page solves and simulates the design in your browser, and makes no request.</p>
<div id="texts"></div>
<details><summary>Licences</summary><pre>Spandrel is licensed under the Apache License 2.0.
${escapeHtml(await read('THIRD_PARTY_NOTICES.txt'))}</pre></details>
</section>
</header>
<main>
<figure>
<figcaption role="status"><noscript>The interactive diagram needs JavaScript.</noscript></figcaption>
${picture === null ? '' : image}
</figure>
</main>
${parts.join('\n')}
<script>${script}</script>
</body>
</html>
`;
}
