import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../src/analysis/judge/solve.js';
import { verdictKey } from '../../src/analysis/judge/verdict/verdict-key.js';
import { checkArchitecture } from '../../src/features/checks/index.js';
import { check } from '../../src/hosts/mcp/tools/check.js';
import { Workspace } from '../../src/hosts/mcp/workspace.js';
import { toDrawio } from '../../src/features/diagram/drawing/drawio.js';
import { LIGHT } from '../../src/features/diagram/drawing/theme.js';
import { graphOf } from '../../src/features/diagram/index.js';
import { detailOf } from '../../src/features/diagram/layout/sizes.js';
import { NOTATIONS } from '../../src/features/diagram/notation/formats.js';
import { EXPORT_TARGETS, exportArchitecture } from '../../src/features/export/index.js';
import { webAddress } from '../../src/model/index.js';
import { documentationOf, documentationSections } from '../../src/features/report/about.js';
import { documentHtml } from '../../src/features/report/document/html.js';
import { bodyBlocks, reportMarkdown } from '../../src/features/report/sections.js';
import { detailsOf } from '../../src/hosts/language-server/designs/details.js';
import { workspace } from '../hosts/cli/run.js';
import { architecture, component, messages, repaired } from './reading.js';
import { apply, editor } from './services/editor.js';

/** A design with `words` in each body, and `label` at two calls. */
const designOf = (words: string, label: string): string => `region home "eu-west-1"
users u { rate: 20/s }
app_server api { in: home  replicas: 2  ${words} }
sql_database db { in: home  ${words} }
flow pay {
  ${words}
  u -> api ${label} -> db: write ${label} { timeout: 2s }
}
scenario peak { load: u * 2  ${words} }
expect p99(pay) < 1s
`;

const WORDS = 'description: "Takes the order."  technology: "Go"  links: { runbook: "https://wiki.example/a", "ADR 7": "adr/7.md" }';
const ABOUT = {
  description: 'Takes the order.',
  technology: 'Go',
  links: [
    { name: 'runbook', address: 'https://wiki.example/a' },
    { name: 'ADR 7', address: 'adr/7.md' },
  ],
};
const [PLAIN, DESCRIBED] = [designOf('', ''), designOf(WORDS, '"Save it"')];
const [plain, described] = [await architecture(PLAIN), await architecture(DESCRIBED)];
const graph = graphOf(described, { results: null, findings: [], view: null });

describe('documentation in a design', () => {
  test('belongs to components, flows and scenarios', () => {
    expect([component(described, 'api'), ...described.flows, ...described.scenarios].map(({ about }) => about)).toEqual([
      ABOUT,
      ABOUT,
      ABOUT,
    ]);
    expect(detailsOf(described, null, 'api')?.about).toEqual(ABOUT);
    expect(component(plain, 'api')).not.toHaveProperty('about');
  });

  test('is inherited from a kind, unless the kind declares the property itself', async () => {
    const of = await architecture(`kind go extends app_server { technology: "Go" }
      kind own extends app_server { property technology: text = "Go" }
      go a  own b`);
    expect(component(of, 'a').about).toEqual({ technology: 'Go' });
    expect([component(of, 'b').about, component(of, 'b').properties.technology]).toEqual([undefined, 'Go']);
  });

  test('changes no metric, note, finding or stored verdict', () => {
    const [before, after] = [plain, described].map((each) => {
      const results = solveArchitecture(each);
      const findings = checkArchitecture(each, results).map(({ message }) => message);
      return [results.components, results.flows, results.notes, findings, verdictKey(each, null), verdictKey(each, 'peak')];
    });
    expect(after).toEqual(before);
  });

  test.each(EXPORT_TARGETS)('changes only the README of the export to %s', (target) => {
    const [before, after] = [exportArchitecture(plain, target), exportArchitecture(described, target)];
    const changed = after.files.filter(({ text }, index) => text !== before.files[index]?.text);
    expect(changed.map(({ path }) => path)).toEqual(['README.md']);
    expect(changed[0]?.text).toContain('| `api` | Go | Takes the order. | runbook: <https://wiki.example/a>, ADR 7: adr/7.md |');
    expect(changed[0]?.text).toContain('| `pay` | `api` → `db` | Save it |');
    expect([after.notes, after.kept]).toEqual([before.notes, before.kept]);
  });

  test('is no change for diff', async () => {
    const { spandrel } = workspace({ 'a.arch': PLAIN, 'b.arch': DESCRIBED });
    const [same, other] = [await spandrel('diff a.arch a.arch'), await spandrel('diff a.arch b.arch')];
    expect([other.exit, other.out.replaceAll('b.arch', 'a.arch')]).toEqual([0, same.out]);
  });

  test('appears on cards, edges and steps', () => {
    expect(graph.nodes.filter(({ about }) => about).map(detailOf)).toEqual(['app server · Go ×2', 'SQL database · Go']);
    expect(graph.edges.map(({ label, steps }) => [label, steps?.[0]?.label])).toEqual([
      ['Save it', 'Save it'],
      ['Save it', 'Save it (write)'],
    ]);
    expect(graph.flowAbout).toEqual([['pay', ABOUT]]);
  });

  test.each([
    ['structurizr', 'container "api" "Takes the order." "Go" "Kind: app server ×2" {', 'url "https://wiki.example/a"', '"Save it"'],
    ['d2', "'api [Go]'", "link: 'https://wiki.example/a'", "'Save it'"],
    ['mermaid', '"api<br>#91;Go#93;<br>Takes the order."', 'href "https://wiki.example/a"', '|"Save it"|'],
  ] as const)('appears in %s', (notation, ...parts) => {
    for (const part of parts) expect(NOTATIONS[notation].write(graph)).toContain(part);
  });

  test('appears in the answer of the tool check', async () => {
    const answer = await check({ text: DESCRIBED, only: ['db'], simulate: 'never' }, new Workspace([workspace().cwd]));
    expect(answer.documentation).toEqual([
      { subject: 'component', name: 'db', ...ABOUT, links: ['runbook: https://wiki.example/a', 'ADR 7: adr/7.md'] },
      { subject: 'call', name: 'pay: api -> db', description: 'Save it' },
    ]);
  });

  test.each(['-> a<|>pi', 'p99(p<|>ay)', 'scenario p<|>eak'])('appears in the hover at %s', async (place) => {
    const { hover } = await editor(DESCRIBED.replace(place.replace('<|>', ''), place));
    expect(await hover()).toContain('Takes the order.\n\nTechnology: Go\n\n- runbook: <https://wiki.example/a>\n- ADR 7: adr/7.md');
  });

  test('of a system appears in its hover, in reports and in the formats of other tools', async () => {
    const text = `system sh<|>op { ${WORDS}  app_server a }`;
    expect(await (await editor(text)).hover()).toContain('Takes the order.');
    const of = await architecture(text.replace('<|>', ''));
    expect(documentationOf(of).documentation?.parts).toEqual([{ subject: 'system', name: 'shop', ...ABOUT }]);
    expect(detailsOf(of, null, 'shop')?.about).toEqual(ABOUT);
    const drawn = graphOf(of, { results: null, findings: [], view: null });
    for (const { write } of [NOTATIONS.structurizr, NOTATIONS.d2]) expect(write(drawn)).toMatch(/Takes the order\..*wiki\.example/s);
  });

  test('survives formatting, and completion goes on after a label', async () => {
    const text = 'users u\ncache c\nu -> c: read "Look" { timeout: 1s }\n';
    const loose = text.replace(' "Look" ', '"Look"');
    expect(apply(loose, await (await editor(loose)).format())).toBe(text);
    const { completion } = await editor('users u\ncache c\nu -> c: read "Look" <|>\n');
    expect((await completion()).map(({ label }) => label)).toContain('on miss');
  });

  test('is a warning when its technology names another engine than the modelled one', async () => {
    const text = 'sql_database db { technology: "MySQL 8" }';
    expect(await messages(text)).toEqual([expect.stringContaining('is modelled and exported as postgres')]);
    expect(await repaired(text)).toBe('sql_database db { engine: mysql  technology: "MySQL 8" }');
    const agreeing = `sql_database a { technology: "PostgreSQL" }  sql_database b { engine: postgres  technology: "MySQL" }
      app_server c { technology: "Kafka Streams" }  kind my extends sql_database { engine: mysql }  my d { technology: "MySQL" }`;
    expect(await messages(agreeing)).toEqual([]);
    expect(await messages(`${agreeing}  my e { technology: "MariaDB" }`)).toEqual([expect.stringContaining('`engine: mariadb`')]);
  });

  test('is the meaning of words of other tools', async () => {
    expect(await repaired('app_server a { language: "Go" }')).toBe('app_server a { technology: "Go" }');
    expect(await repaired('app_server a { runbook: "https://a.example" }')).toBe(
      'app_server a { links: { runbook: "https://a.example" } }',
    );
    expect(await messages('users u  app_server a  u -> a { label: "Ask" }')).toEqual([expect.stringContaining('`a -> b "Label"`')]);
  });
});

describe('hostile documentation', async () => {
  const text = JSON.stringify('[x](command:a) ![i](https://i.example/i) <img src=x onerror=a> **b** $(zap) | " ${c} \\');
  const links = `{ a: "command:workbench.action.quit", b: "javascript:alert(1)", ${text}: "https://ok.example/?q=\\"><b>|\${c}" }`;
  const source = designOf(`description: ${text}  technology: ${text}  links: ${links}`, text);
  const hostile = await architecture(source);
  const URL = 'https://ok.example/?q=%22%3E%3Cb%3E%7C$%7Bc%7D';
  const { documentation = { parts: [], calls: [] } } = documentationOf(hostile);
  const report = { title: '', provenance: '', sections: documentationSections(documentation, String), notes: [] };
  const drawn = graphOf(hostile, { results: null, findings: [], view: null });
  const all = (output: string, pattern: RegExp): string[] => [...new Set([...output.matchAll(pattern)].map(([, found = '']) => found))];

  test.each([
    'command:a',
    'javascript:alert(1)//https://a.example',
    'file:///etc/hosts',
    'data:text/html,a',
    '//a.example',
    'https://',
    'https://good.example@evil.example',
    'https://a.example/a b',
  ])('%s is not a web address', (address) => {
    expect(webAddress(address)).toBeNull();
  });

  test('has no markup in Markdown, except the https link', async () => {
    const hover = (await (await editor(source.replace('scenario p', 'scenario p<|>'))).hover()) ?? '';
    const readme = exportArchitecture(hostile, 'compose').files.find(({ path }) => path === 'README.md')?.text ?? '';
    for (const output of [hover, reportMarkdown(report), /## About the design[^#]*/.exec(readme)?.[0] ?? '']) {
      expect(output).toContain('onerror');
      expect(all(output, /<(.*?)>/g)).toEqual([URL]);
      expect(output.replaceAll(`<${URL}>`, '').replace(/\\./g, '')).not.toMatch(/[[\]()*$<>]|:\/\//);
    }
  });

  test('has no element in HTML, except the https link', () => {
    const cells = all(documentHtml(bodyBlocks(report), report), /<td>(.*?)<\/td>/g).join('');
    expect(all(cells, /(<[^>]*>)/g)).toEqual([`<a href="${URL}" rel="noreferrer">`, '</a>']);
  });

  test('ends no string in the formats of other tools', () => {
    const [mermaid, structurizr] = [NOTATIONS.mermaid.write(drawn), NOTATIONS.structurizr.write(drawn)];
    expect(all(mermaid, /href "(.*)"/g)).toEqual([URL]);
    expect(all(mermaid, /(<[^>]*>)/g)).toEqual(['<br>']);
    expect(all(structurizr, /url "(.*)"/g)).toEqual([URL]);
    expect(structurizr).not.toMatch(/\\|\$\{/);
    for (const output of [mermaid, structurizr]) expect(output.replace(/"[^"\n]*"/g, '')).not.toMatch(/"|onerror/);
    expect(all(NOTATIONS.d2.write(drawn), /link: '(.*)'/g)).toEqual([URL]);
    const drawio = toDrawio({ graph: drawn, geometry: { width: 0, height: 0, nodes: [], edges: [] } }, LIGHT);
    expect(all(drawio, / link="([^"]*)"/g)).toEqual([URL]);
    // A tooltip is HTML inside XML.
    expect(all(all(drawio, / tooltip="([^"]*)"/g).join(''), /(&lt;.*?&gt;)/g)).toEqual(['&lt;br&gt;']);
  });
});
