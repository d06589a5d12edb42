import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { sampled } from '../../support/sample.js';
import { CLOUD_KINDS } from './cloud-kinds.js';
import { builtText } from './built/index.js';
import { design, example } from './design.js';
import { everything, everythingToExport, propertiesOf, turns } from './every.js';
import { isKind } from '../../../src/model/index.js';

const { catalogue } = await example('shop.arch');
const TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes', 'monitoring', 'k6'] as const;
const TURNS = Array.from({ length: turns(catalogue) }, (_, turn) => turn);

describe('Every kind with every property', () => {
  test.each(sampled('values of every property', TURNS, 1))(
    'is exported to all targets, with value %i of each property',
    { tags: 'release' },
    async (turn) => {
      const architecture = await design(everything(catalogue, turn), 'every.arch');
      const { components } = architecture;
      for (const [kind, properties] of propertiesOf(catalogue)) {
        const written = components.find(({ id }) => id === `it_${kind}`)?.written.map(({ name }) => name);
        expect(written, kind).toEqual(properties);
      }
      const { placements, notes } = plan(architecture);
      for (const target of TARGETS) expect(exportArchitecture(architecture, target).files.length).toBeGreaterThan(0);
      // A component that runs somewhere has resources or a note.
      const withoutNote = CLOUD_KINDS.filter(({ kind }) => {
        const built = placements.find(({ origin }) => origin.component === `it_${kind}`)?.built;
        return (
          built === null &&
          components.some((each) => each.id === `it_${kind}` && isKind(each, 'placed')) &&
          !notes.some(({ component }) => component === `it_${kind}`)
        );
      });
      expect(withoutNote.map(({ kind }) => kind)).toEqual([]);
    },
  );

  test('has CDK files in the format of Prettier', { tags: 'release' }, async () => {
    const prettier = await import('prettier');
    const { files } = exportArchitecture(await design(everythingToExport(catalogue, 0), 'every.arch'), 'cdk');
    for (const { path, text } of files.filter(({ path }) => path.endsWith('.ts')))
      expect(await prettier.format(text, { parser: 'typescript', printWidth: 120, singleQuote: true, trailingComma: 'all' }), path).toBe(
        text,
      );
  });
});

describe('An instance type that AWS does not have', () => {
  const instances = async (text: string): Promise<string> => {
    const { files, notes } = exportArchitecture(await design(`region home "us-east-1" { zones: 2 }\n${text}`), 'terraform');
    return `${builtText({ files })}\n${notes.join('\n')}`;
  };

  test.each([
    ['document_database db { in: home instance: "m7g.large" }', 'DocumentDB', 'db.r6g.large'],
    ['graph_database db { in: home instance: "c5.large" }', 'Neptune', 'db.r6g.large'],
    ['message_queue db { in: home engine: kafka instance: "m6g.large" }', 'MSK', 'kafka.m7g.large'],
  ])('gets a note and is replaced by the default: %s', async (text, service, usual) => {
    const said = await instances(text);
    expect(said).toMatch(new RegExp(`Its \`instance\` is (?:not an instance class of|none that) ${service}`));
    expect(said).toContain(`"${usual}"`);
  });

  test('a service that queries Prometheus and writes to it gets one variable and one permission', async () => {
    const text = await instances(
      'users u { rate: 1/s } app_server api { in: home instrument: [metrics] } prometheus watch { in: home } flow f { u -> api -> watch: query }',
    );
    expect(text.split('"WATCH_REMOTE_WRITE_URL"')).toHaveLength(2);
    expect(text.match(/Action += \[[^\]]*"aps:[^\]]*\]/g)).toHaveLength(1);
  });
});
