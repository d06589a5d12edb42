import type { Architecture } from '../../src/model/index.js';
import { design } from '../features/export/design.js';
import { ALL_STORES } from '../features/export/stores.js';
import { designs } from './designs.js';

/** The designs of the proof, and one with the software of every store. */
export async function containerDesigns(): Promise<{ readonly name: string; readonly architecture: Architecture }[]> {
  return [...(await designs()), { name: 'all-stores', architecture: await design(ALL_STORES) }];
}
