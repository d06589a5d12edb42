// Renders docs/ for the site.
import fs from 'node:fs';
import path from 'node:path';
import MarkdownIt from 'markdown-it';
import { exampleAddress, manualAddress } from '../../../../src/hosts/playground/data.ts';
import { root, Stop } from '../../say.mjs';

const markdown = new MarkdownIt();
const { escapeHtml } = markdown.utils;
// An element that scrolls must take the focus.
const { fence } = markdown.renderer.rules;
markdown.renderer.rules.fence = (...call) => fence(...call).replace('<pre>', '<pre tabindex="0">');
markdown.renderer.rules.table_open = () => '<table tabindex="0">\n';

const FRONT_MATTER = /^---\n[\s\S]*?\n---\n/;
const COMMENT = /^<!--[\s\S]*?-->$/gm;

const read = (file) => fs.readFileSync(path.join(root, file), 'utf8').replaceAll('\r\n', '\n');

/** The anchor that GitHub gives a heading. */
const anchorOf = (title) =>
  title
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');

/**
 * The HTML of each page by its name, and each picture as a `data:` URI by its path. A linked file that is not Markdown becomes a page too.
 * @returns {Record<string, string>}
 */
export function manualTexts() {
  const texts = {};
  const pages = fs.readdirSync(path.join(root, 'docs'), { recursive: true }).filter((file) => file.endsWith('.md'));
  for (const page of pages.map((file) => file.replaceAll(path.sep, '/')).sort()) {
    const fileAt = (target) => {
      const file = path.posix.join('docs', path.posix.dirname(page), target === '' ? path.posix.basename(page) : target);
      if (!fs.existsSync(path.join(root, file))) throw new Stop(`docs/${page} refers to ${file}, which does not exist.`);
      return file;
    };
    const tokens = markdown.parse(read(`docs/${page}`).replace(FRONT_MATTER, '').replace(COMMENT, ''), {});
    const anchors = new Map();
    for (const [index, token] of tokens.entries()) {
      if (token.type === 'heading_open') {
        const anchor = anchorOf(tokens[index + 1].content);
        const before = anchors.get(anchor) ?? 0;
        anchors.set(anchor, before + 1);
        token.attrSet('id', before === 0 ? anchor : `${anchor}-${before}`);
      }
      // The policy of the site allows no attribute `style`.
      if (token.attrGet('style') !== null) token.attrs = token.attrGet('style').endsWith('right') ? [['class', 'right']] : [];
      for (const child of token.children ?? []) {
        if (child.type === 'link_open') relink(child, fileAt, texts);
        if (child.type === 'image') embed(child, fileAt(child.attrGet('src')), texts);
      }
    }
    texts[page.slice(0, -'.md'.length)] = markdown.renderer.render(tokens, markdown.options, {});
  }
  return texts;
}

function relink(link, fileAt, texts) {
  const [target, heading] = link.attrGet('href').split('#');
  if (/^\w+:/.test(target)) return link.attrs.push(['target', '_blank'], ['rel', 'noopener noreferrer']);
  const file = fileAt(target);
  const [page, example] = [/^docs\/(.*)\.md$/.exec(file)?.[1], /^examples\/(?:(\w+)\/\1|(\w+))\.arch$/.exec(file)];
  if (example) return link.attrSet('href', exampleAddress(example[1] ?? example[2]));
  if (page === undefined) texts[file] = `<h1>${escapeHtml(file)}</h1>\n<pre tabindex="0"><code>${escapeHtml(read(file))}</code></pre>\n`;
  return link.attrSet('href', manualAddress(page ?? file, heading));
}

function embed(image, file, texts) {
  if (!file.endsWith('.png')) throw new Stop(`The site shows only PNG pictures, and the manual has ${file}.`);
  const bytes = fs.readFileSync(path.join(root, file));
  texts[file] = `data:image/png;base64,${bytes.toString('base64')}`;
  // With its size, a picture that is decoded later does not move the heading that a link has scrolled to.
  const [width, height] = [16, 20].map((offset) => String(bytes.readUInt32BE(offset)));
  image.attrs = Object.entries({ alt: '', 'data-picture': file, width, height });
}
