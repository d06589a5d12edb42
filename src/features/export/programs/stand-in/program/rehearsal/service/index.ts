import { answer } from '../../routes.js';
import { listen } from '../../server.js';
import type { Variables } from '../../settings.js';
import type { Job } from '../job.js';
import { connect } from './links.js';
import { RehearsedPlayer, type RehearsedService } from './player.js';

/** It serves at once. The plan has `startup` in the time of each restart. */
export async function startService(service: RehearsedService, variables: Variables, isRestart: boolean): Promise<Job> {
  const player = new RehearsedPlayer(service, variables);
  await connect(player, variables, isRestart);
  await listen('127.0.0.1', Number(variables.PORT), (request) => answer(player, request));
  return player;
}
