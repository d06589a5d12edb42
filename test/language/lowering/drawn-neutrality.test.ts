// Boxes and relations change no metric, no bill and no export.
import { expect, test } from 'vitest';
import { startExport } from '../../../src/api/export.js';
import { solve } from '../../../src/api/solve.js';
import { EXPORT_TARGETS } from '../../../src/features/export/index.js';
import { BOX_SHAPES, isKind, type Architecture } from '../../../src/model/index.js';
import { exampleText, SMALL_EXAMPLES } from '../../support/examples.js';
import { architecture } from '../reading.js';
import { sampled } from '../../support/sample.js';

/** Random boxes in the groups of a design, and relations between all its elements. */
function drawing({ components, systems = [] }: Architecture, seed: number): string {
  let state = seed;
  const pick = <T>(items: readonly T[]): T | undefined => items[(state = (state * 48_271) % 2_147_483_647) % items.length];
  const written = components.filter(({ standby }) => !standby);
  const places = written.filter((each) => isKind(each, 'place') || isKind(each, 'placed')).map(({ id }) => `in: ${id}`);
  const groups = ['', ...places, ...systems.map(({ id }) => `system: ${id}`)];
  const boxes = Array.from({ length: 6 }, (_, index) => `drawn_${index}`);
  const ends = [...boxes, ...[...written, ...systems].map(({ id }) => id)];
  return [
    ...boxes.map((name) => `box ${name} "Redis" { shape: ${pick(BOX_SHAPES)}  technology: "MySQL"  ${pick(groups)} }`),
    ...Array.from({ length: 20 }, () => `${pick(ends)} ${pick(['..>', '<..>'])} ${pick(ends)} "Uses" { technology: "grpc" }`),
  ].join('\n');
}

async function outputs(design: Architecture): Promise<unknown> {
  const exports = EXPORT_TARGETS.map((target) =>
    startExport({ architecture: design }, { target }).then(
      ({ draft }) => draft,
      (error: unknown) => String(error),
    ),
  );
  // The results contain the bill.
  return JSON.parse(JSON.stringify({ ...solve(design), architecture: null, exports: await Promise.all(exports) }));
}

const SELF_CONTAINED = SMALL_EXAMPLES.filter((name) => !/^import |\.(?:csv|png|svg)"/m.test(exampleText(name)));

test.for(sampled('designs with boxes and relations', SELF_CONTAINED, 2))(
  '%s has the same results, findings and exports with boxes and relations',
  { timeout: 120_000 },
  async (name) => {
    const plain = await architecture(exampleText(name));
    const drawn = await architecture(`${exampleText(name)}\n${drawing(plain, 1 + SELF_CONTAINED.indexOf(name))}`);
    expect([drawn.boxes?.length, drawn.relations?.length]).toEqual([(plain.boxes?.length ?? 0) + 6, (plain.relations?.length ?? 0) + 20]);
    expect(await outputs(drawn)).toEqual(await outputs(plain));
  },
);
