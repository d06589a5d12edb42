import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { quote } from '../../../../src/features/export/output/javascript.js';
import { exportArchitecture, EXPORT_TARGETS, isSafePath } from '../../../../src/features/export/index.js';
import { yaml } from '../../../../src/features/export/output/text.js';
import { design } from '../design.js';
import { archString, hostileTexts } from './hostile.js';
import { readLiterals } from '../targets/cdk/typescript.js';

const SEED = 7;

describe(`Five thousand random texts (seed ${SEED})`, async () => {
  const texts = await hostileTexts(SEED);

  test('are read back unchanged from TypeScript', () => {
    expect(readLiterals(texts.map(quote))).toEqual(texts);
  });

  test.each(['1.1', '1.2'] as const)('are read back unchanged from YAML %s, as values and as keys', (version) => {
    expect(parse(yaml(texts), { version })).toEqual(texts);
    const different = [...new Set(texts)].filter((text) => text !== '__proto__');
    // The parser's search for duplicate keys takes quadratic time. Keys that are read as equal fail the comparison below.
    const keys = parse(yaml(Object.fromEntries(different.map((text) => [text, text]))), {
      version,
      mapAsMap: true,
      uniqueKeys: false,
    }) as Map<string, string>;
    expect([...keys.keys()].sort()).toEqual([...different].sort());
  });

  test('change no resource names, paths or number of resources when used as titles, owners and tags', async () => {
    const text = (title: (index: number) => string): string => `
      architecture a ${title(0)}
      region home "eu-west-1" {}
      users u { rate: 1/s }
      load_balancer lb ${title(1)} { in: home owner: ${title(2)} }
      web_server web ${title(3)} { in: home tags: { team: ${title(4)} } }
      cache c ${title(5)} { in: home }
      sql_database db ${title(6)} { in: home }
      object_storage files ${title(7)} { in: home }
      flow f { u -> lb -> web -> c: read  web -> db: read  web -> files: read }`;
    const plain = await design(text((index) => `"plain ${index}"`));
    const resources = (file: string): string[] => file.match(/^(?:resource|module|data|ephemeral|variable|output) .*$/gm) ?? [];
    const plainFiles = new Map(EXPORT_TARGETS.map((target) => [target, exportArchitecture(plain, target).files]));
    for (let at = 0; at + 8 <= 200; at += 8) {
      const hostile = await design(text((index) => archString(texts[(at + index) * 25] ?? '')));
      expect(plan(hostile).regions[0]?.services.map(({ origin }) => origin.key)).toEqual(['web']);
      for (const target of EXPORT_TARGETS) {
        const [wanted, written] = [plainFiles.get(target), exportArchitecture(hostile, target).files];
        expect(written.map(({ path }) => path)).toEqual(wanted?.map(({ path }) => path));
        expect(written.every(({ path }) => isSafePath(path))).toBe(true);
        if (target === 'terraform')
          expect(written.map((file) => resources(file.text))).toEqual(wanted?.map((file) => resources(file.text)));
      }
    }
  });
});
