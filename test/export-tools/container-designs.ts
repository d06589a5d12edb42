import type { Architecture } from '../../src/model/index.js';
import { PLATFORM } from '../features/export/targets/kubernetes/cluster-designs.js';
import { design } from '../features/export/design.js';
import { ALL_STORES } from '../features/export/stores.js';
import { WHOLE_CATALOGUE } from '../features/export/whole-catalogue.js';
import { sampled } from '../support/sample.js';
import { designs } from './designs.js';

const WINDOWS = `users u { rate: 1/s } web_server web {} flow buy { u -> web } prometheus p { scrape_interval: 10s }
  alert failing { when: errors(buy) > 5%  window: 45s } alert slow { when: p99(buy) > 1s  window: 30s  for: 1m }
  alert quiet { when: throughput(buy) < 5/s  window: 1h } alert loud { when: throughput(buy) > 5/s  window: 40s }
  alert busy { when: utilisation(web) > 80%  window: 10m }`;

interface ContainerDesign {
  readonly name: string;
  readonly architecture: Architecture;
}

/** The designs for a tool: a sample, the shop, into which the tests put errors, and the design with texts that look like code. */
export async function containerDesigns(tool: string): Promise<ContainerDesign[]> {
  const all = await allDesigns();
  const others = all.filter(({ name }) => name !== 'shop' && name !== 'hostile');
  const sample = sampled(`designs for ${tool}`, others, 1, ({ name }) => name);
  return all.filter((each) => sample.includes(each) || !others.includes(each));
}

/** The designs of these tests, one with the software of every store, one with every kind, and one with short and long windows of alerts. */
async function allDesigns(): Promise<ContainerDesign[]> {
  return [
    ...(await designs()),
    { name: 'all-stores', architecture: await design(ALL_STORES) },
    { name: 'whole-catalogue', architecture: await design(WHOLE_CATALOGUE) },
    { name: 'platform', architecture: await design(PLATFORM) },
    { name: 'alert-windows', architecture: await design(WINDOWS) },
  ];
}
