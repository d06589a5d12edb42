import type { ProviderName } from '../../../src/model/index.js';
import { regionRoundTrip } from '../../../src/catalogue/contracts/primitives/network-distance.js';
import { design } from '../kinds/design.js';

/** Returns the round trip between two of the named regions of a provider, in seconds. */
export async function roundTripOn(provider: ProviderName, titles: readonly string[]): Promise<(from: string, to: string) => number | null> {
  const { components } = await design(titles.map((title, index) => `region r${index} "${title}" { provider: ${provider} }`).join('\n'));
  const regions = new Map(components.map((region) => [region.title, region]));
  return (from, to) => {
    const [here, there] = [regions.get(from), regions.get(to)];
    if (!here || !there) throw new Error(`${from} or ${to} is not among the regions`);
    return regionRoundTrip(here, there);
  };
}
