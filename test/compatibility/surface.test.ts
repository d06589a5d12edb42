// Today's command line, language and editor, against those of the last release.
import { describe, expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { workspace } from '../hosts/cli/run.js';
import { exitCodesOf, optionsOf, releasedSurface, type Surface } from './surface.mjs';

const surface = releasedSurface();
const { spandrel } = workspace();
const json = async (verb: string): Promise<unknown> => (await spandrel(`${verb} --format json`)).json;

describe('the command line', () => {
  test.each(Object.entries(surface.verbs))('%s has its options', async (verb, options) => {
    const today = optionsOf((await spandrel(`${verb} --help`)).out);
    for (const [name, { short, value, choices }] of Object.entries(options)) {
      expect(today, name).toHaveProperty([name]);
      expect([today[name]?.short ?? null, today[name]?.value], name).toEqual([short ?? today[name]?.short ?? null, value]);
      expect(today[name]?.choices, name).toEqual(expect.arrayContaining(choices));
    }
  });

  test.each(Object.entries(surface.exitCodes))('%s has its exit codes', async (verb, codes) => {
    expect(exitCodesOf((await spandrel(`${verb} --help`)).out)).toEqual(expect.arrayContaining(codes));
  });
});

test('rule codes are still there', async () => {
  const { rules } = (await json('rules')) as { rules: { code: string }[] };
  expect(rules.map(({ code }) => code)).toEqual(expect.arrayContaining(surface.rules));
});

test('kinds have their properties, values and metrics', async () => {
  const { kinds } = (await json('kinds')) as {
    kinds: { name: string; properties: { name: string; type: string }[]; metrics: { name: string }[] }[];
  };
  for (const { name, properties, metrics } of surface.kinds) {
    const today = kinds.find((each) => each.name === name);
    expect(today?.metrics.map((each) => each.name) ?? [], name).toEqual(expect.arrayContaining(metrics));
    for (const [property, type] of Object.entries(properties)) {
      const now = today?.properties.find((each) => each.name === property);
      expect(now, `${name}.${property}`).toBeDefined();
      expect(wordsOf(now?.type ?? ''), `${name}.${property}`).toEqual(expect.arrayContaining(wordsOf(type)));
    }
  }
});

test('commands and settings of the editor are still there', () => {
  const { commands, configuration } = manifest.contributes;
  expect(commands.map(({ command }) => command)).toEqual(expect.arrayContaining(surface.commands));
  const settings = configuration.properties as unknown as Surface['settings'];
  for (const [name, { type, enum: values = [] }] of Object.entries(surface.settings)) {
    expect([settings[name]?.type].flat(), name).toEqual(expect.arrayContaining([type].flat()));
    expect(settings[name]?.enum ?? [], name).toEqual(expect.arrayContaining(values));
  }
});

/** The words that a property takes: `none | lock` has two. Ranges may grow, so `integer 0..100` has none. */
function wordsOf(type: string): string[] {
  return type.split(' | ').filter((each) => /^[a-z_]\w*$/.test(each));
}
