import { trafficOf } from '../../../catalogue/plan/traffic.js';
import { addressOf, EXTERNAL_VARIABLES } from '../../../catalogue/kinds/external/external_service/address.js';
import { table, type Architecture } from '../../../model/index.js';
import { viewsOf } from '../../../catalogue/contracts/view.js';
import { settingText } from './services.js';

export interface ExternalSettings {
  readonly environment: Record<string, string>;
  /** The variables to set in `.env`. */
  readonly required: string[];
}

/** The addresses and the keys of external services, by the id of their caller. `keyOf` gives the name of a component in variables. */
export function externalSettings(
  architecture: Architecture,
  keyOf: (id: string) => string,
  note: (message: string) => void,
): ReadonlyMap<string, ExternalSettings> {
  const byCaller = new Map<string, ExternalSettings>();
  const services = viewsOf(architecture, 'external_service');
  const edges = services.length > 0 ? trafficOf(architecture).edges : [];
  for (const service of services) {
    const { url, notes } = addressOf(service);
    for (const each of notes) note(`${service.id}: ${each}`);
    const [address, key] = [`${keyOf(service.id)}_${EXTERNAL_VARIABLES.url}`, `${keyOf(service.id)}_${EXTERNAL_VARIABLES.secret}`];
    for (const { from, to } of edges) {
      if (to !== service.id || from === null) continue;
      const settings = byCaller.get(from) ?? { environment: table<string>(), required: [] };
      settings.environment[address] = url === null ? settingText({ secret: address }) : `\${${address}:-${url}}`;
      settings.environment[key] = settingText({ secret: key });
      settings.required.push(...(url === null ? [address] : []), key);
      byCaller.set(from, settings);
    }
  }
  return byCaller;
}
