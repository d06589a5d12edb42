import { expect, test } from 'vitest';
import { hintsOf } from '../../../src/features/export/programs/stand-in/program/context.js';
import { RehearsedPlayer, type RehearsedService } from '../../../src/features/export/programs/stand-in/program/rehearsal/service/player.js';
import { setupOf } from '../../../src/features/rehearsal/setup/index.js';
import { design } from '../export/design.js';

test('a stand-in fails its calls only while the order lasts', async () => {
  const architecture = await design('users u { rate: 1/s } app_server api { time: 1ms } flow f { u -> api }');
  const { files } = setupOf(architecture, { cores: 2, freeBytes: 2 ** 30, installed: [], canPause: true }, []);
  const [service] = JSON.parse(files.find(({ path }) => path === 'stand-in/services.json')?.text ?? '') as RehearsedService[];
  const player = new RehearsedPlayer(service, {});
  const statusAt = (share: number): Promise<number> => {
    player.obey({ do: 'fail', component: 'api', share });
    return player.play(service.entries[0], hintsOf());
  };
  expect([await statusAt(1), await statusAt(0)]).toEqual([503, 200]);
});
