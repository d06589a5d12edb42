import { describe, expect, test } from 'vitest';
import { exportDesign } from '../../../../src/api/export.js';
import type { Architecture } from '../../../../src/model/index.js';
import { ALL_EXAMPLES } from '../../../support/examples.js';
import { sampled } from '../../../support/sample.js';
import { design, example } from '../design.js';

/** The rows of a text in 100 columns. */
function rowsOf(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const rows = [''];
    for (const word of line.split(/(?= )/))
      if (`${rows.at(-1)}${word}`.length > 100) rows.push(word.trimStart());
      else rows.push(`${rows.pop()}${word}`);
    return rows;
  });
}

/** The README up to the end of the list of conditions, and its rest. The scenarios would only add time. */
async function readmeOf(architecture: Architecture, target: 'terraform' | 'cdk') {
  const { files, consequences = [] } = await exportDesign({ architecture: { ...architecture, scenarios: [] } }, { target, previous: null });
  const { text } = files.find(({ path }) => path === 'README.md')!;
  const [screen = ''] = /^# .*\n\nGenerated .*\n\n## First deployment\n\n(?:\d+\. .*\n)+\n## As deployed\n\n(?: *- .*\n)+/.exec(text) ?? [];
  return { screen: screen.trimEnd(), rest: text.slice(screen.length), text, consequences };
}

describe.each([
  ['terraform', 'terraform apply out.tfplan'],
  ['cdk', 'cdk deploy --all`'],
] as const)('The README for %s', (target, command) => {
  test.each(sampled(`first screens for ${target}`, ALL_EXAMPLES, 1))(
    'of %s has its steps and conditions on one screen',
    { tags: 'release' },
    async (name) => {
      const { screen, rest, text } = await readmeOf(await example(name), target);
      expect(screen).toContain(command);
      expect(screen).toMatch(/^- (?:As deployed, |The design has no expectations)/m);
      expect(rowsOf(screen).length).toBeLessThanOrEqual(40);
      const sentences = screen.split(/\n|(?<=[.:]) /).filter((sentence) => sentence.length > 40);
      const below = rest.replace(/^### Further conditions\n\n(?:- .*\n)+/m, '');
      expect([command, ...sentences].filter((sentence) => below.includes(sentence))).toEqual([]);
      const anchors = text.match(/(?<=^#+ ).*/gm)!.map((title) => title.toLowerCase().replaceAll('`', '').replaceAll(' ', '-'));
      expect(anchors).toEqual(expect.arrayContaining([...(screen.match(/(?<=\]\(#)[^)]+/g) ?? [])]));
    },
  );

  test('keeps its verdict on the screen, and has each warning once', async () => {
    const runs = Array.from({ length: 20 }, (_, index) => `schedule run${index} { once: on }  flow f${index} { run${index} -> job }`);
    const text = `function job { time: 1s }\n${runs.join('\n')}\nexpect cost() < $500/mo`;
    const { screen, rest, text: readme, consequences } = await readmeOf(await design(text), target);
    expect(rowsOf(screen).length).toBeGreaterThan(36);
    expect(rowsOf(screen).length).toBeLessThanOrEqual(40);
    expect(screen).toContain('- As deployed, 1 expectation holds');
    const further = /^### Further conditions\n\n((?:- .*\n)+)/m.exec(rest)![1]!.trimEnd().split('\n');
    expect(screen).toContain(`[${further.length} further items](#further-conditions)`);
    expect(consequences.length).toBeGreaterThanOrEqual(20);
    expect(readme.match(/It is a single run/g)).toHaveLength(20);
  });
});
