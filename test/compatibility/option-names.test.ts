import { expect, test } from 'vitest';
import { propertyIds } from '../../src/features/edits/property-names.js';
import { design } from '../catalogue/kinds/design.js';
import { withoutThreads } from '../features/optimize/threads.js';
import { workspace } from '../hosts/cli/run.js';
import { releasedSurface } from './surface.mjs';

test.each([
  ['sessions.replicas', 0],
  ['*.takeover', 0],
  ['api.takeover', 64],
  ['sessions.replicas.max', 64],
])('`optimize --keep %s` exits with %i', async (pattern, code) => {
  const { spandrel } = workspace({
    'keep.arch': `users people { rate: 20/s }
      app_server api { replicas: 4  time: 5ms }
      cache sessions { replicas: 2  ttl: 5m }
      flow use { people -> api -> sessions: write }
      expect utilisation(api) < 60%`,
  });
  expect((await withoutThreads(() => spandrel(['optimize', 'keep.arch', '--keep', pattern]))).exit).toBe(code);
});

test('options resolve each released property', async () => {
  const architecture = await design('cache x');
  const unknown = releasedSurface().kinds.flatMap(({ name: kind, properties }) => {
    const ofKind = { ...architecture, components: [{ ...architecture.components[0]!, kind, lineage: [kind] }] };
    return Object.keys(properties).flatMap((name) => (propertyIds(ofKind, `x.${name}`).length === 1 ? [] : `${kind}.${name}`));
  });
  expect(unknown).toEqual([]);
});
