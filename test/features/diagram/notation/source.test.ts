import { expect, test } from 'vitest';
import { sourceOf, withSource } from '../../../../src/features/diagram/index.js';

const SVG = '<svg xmlns="http://www.w3.org/2000/svg">\n  <text>a</text>\n</svg>\n';

test('a picture contains its source unchanged and as text, not as markup', () => {
  const text = '\n// a < b && b > c ]]> "&lt;" &#60; </metadata></svg><script>alert(1)</script>\nweb_server web "🐙 עברית"\r\n\n';
  const name = 'a "b" & <c>.arch';
  const svg = withSource(SVG, { name, text });
  expect(sourceOf(svg)).toEqual({ name, text, version: 1 });
  expect(svg).toContain('web_server web "🐙 עברית"');
  expect(svg.match(/<[a-z/]+/g)).toEqual(['<svg', '<text', '</text', '<metadata', '</metadata', '</svg']);
  expect(svg).not.toContain(']]>');
});

test('entities written by other programs are decoded', () => {
  const saved = '<svg><metadata class="design" data-file="x.arch" id="m1">\r\na -&gt; b &apos;&#x1F419;&#33;&unknown;</metadata></svg>';
  expect(sourceOf(saved)).toEqual({ name: 'x.arch', text: "a -> b '🐙!&unknown;", version: 1 });
});

test('single carriage returns are line ends, as in XML', () => {
  const svg = withSource(SVG, { name: 'x.arch', text: 'cache a\ncache b\n' }).replaceAll('\n', '\r');
  expect(sourceOf(svg)).toMatchObject({ text: 'cache a\ncache b\n' });
});

test('a picture without an embedded source returns null', () => {
  for (const none of ['', SVG, '<metadata class="design" data-file="x">', '<metadata class="design" data-file="'])
    expect(sourceOf(none)).toBeNull();
});

test('the element is found in the forms that other editors write', () => {
  const text = 'a -> b\n';
  const forms = [
    // The form that Inkscape writes.
    `<metadata\n     class="design"\n     data-file="x.arch"\n     id="metadata274">\na -&gt; b\n</metadata>`,
    `<svg:metadata data-file='x.arch' class = 'old design'>\na -> b\n</svg:metadata >`,
    `<metadata class="other">c</metadata><metadata title="a > b" data-file="x.arch" class="design"><![CDATA[\na -> b\n]]></metadata>`,
    `<!-- <metadata class="design" data-file="y"> --><metadata class="design" data-file="x.arch"><!-- b -->a -&gt; b\n<rdf:RDF><a>c</a><b/></rdf:RDF></metadata>`,
  ];
  for (const form of forms)
    expect(sourceOf(`<?xml version="1.0"?>\n<svg:svg>${form}</svg:svg>`), form).toEqual({ name: 'x.arch', text, version: 1 });
});

test('a file with many unclosed parts is read in linear time', () => {
  for (const part of ['<', '<!--', '<a "', '<metadata ', '<a>']) expect(sourceOf(part.repeat(500_000))).toBeNull();
});
