import { programOf } from '../../../../catalogue/contracts/program.js';
import { isKind, type Component } from '../../../../model/index.js';
import { isApplication, softwareOf } from '../../programs/software.js';
import { variableName } from '../../programs/application/contract.js';
import { externalStore, type ExternalStore } from './stores/external.js';
import type { Context } from './stores/store.js';

const WEB_PORTS = [80, 443];

/** A component with `existing: on`, as an external service. */
export function existingService(component: Component, context: Context): ExternalStore {
  const { named, note } = context;
  note('It exists already. Set the values for its callers in `secrets.env`.');
  const speaksHttp = isApplication(component) || isKind(component, 'load_balancer') || isKind(component, 'api_gateway');
  const software = speaksHttp ? null : softwareOf(component, 'existing');
  if (software) return externalStore(component, software, context);
  const keys = (speaksHttp ? ['ADDRESS', 'URL'] : ['ADDRESS']).map((end) => variableName(named.name, end));
  return {
    ...named,
    ports: [...new Set([...WEB_PORTS, programOf(component).port])],
    account: Object.fromEntries(keys.map((secret) => [secret, { secret }])),
  };
}
