import { isKind, type Component } from '../../../../../model/index.js';
import { needsKey, needsUrl, OWN_AWS_LOGIN } from '../../../../../catalogue/kinds/external/external_service/access.js';
import { explaining } from '../../../../../catalogue/plan-parts/note.js';
import { addressOf, EXTERNAL_VARIABLES } from '../../../../../catalogue/kinds/external/external_service/address.js';
import { viewOf } from '../../../../../catalogue/contracts/view.js';
import type { ContainerSoftware } from '../../../programs/software.js';
import type { Named, Variables } from '../objects.js';
import type { Context } from './store.js';
import { engineOfComponent } from '../../../../../catalogue/kinds/engine-registry.js';
import { variableName } from '../../../programs/application/contract.js';

/** A store or a service outside the cluster. The user sets its address and its login. */
export interface ExternalStore extends Named {
  readonly id: string;
  readonly ports: readonly number[];
  readonly account: Variables;
}

const HTTPS = 443;

/** Ports of managed services that differ from the port of the software: Amazon Keyspaces, Neptune, and hosted search engines. */
const MANAGED_PORTS = [
  ['wide_column_database', 9142],
  ['graph_database', 8182],
  ['search_engine', HTTPS],
] as const;

export function externalStore(component: Component, software: ContainerSoftware, { named }: Context): ExternalStore {
  const facts = engineOfComponent(component);
  // Callers of these use the identity of their service account, or tokens.
  const isApi = facts?.isRegionalApi === true || isKind(component, 'object_storage') || isKind(component, 'identity_provider');
  const login = isApi || facts?.hasNoLogin ? [] : ['USER', 'PASSWORD'];
  const keys = ['ADDRESS', ...login, ...(software.account?.database === undefined ? [] : ['DATABASE'])].map((key) =>
    variableName(named.name, key),
  );
  return {
    ...named,
    ports: isApi
      ? [HTTPS]
      : [
          software.port,
          ...(facts?.managedPorts ?? []),
          ...MANAGED_PORTS.flatMap(([name, port]) => (isKind(component, name) ? [port] : [])),
        ],
    account: Object.fromEntries(keys.map((secret) => [secret, { secret }])),
  };
}

/** A service of another company. Its callers get its address and an API key. */
export function externalService(component: Component, { named, note }: Context): ExternalStore {
  const view = viewOf<'external_service'>(component);
  const { url, port, notes } = addressOf(view);
  const [address, key] = [variableName(named.name, EXTERNAL_VARIABLES.url), variableName(named.name, EXTERNAL_VARIABLES.secret)];
  for (const each of notes) note(each);
  if (view.iam_actions) note(explaining(['iam_actions', 'iam_resources'], OWN_AWS_LOGIN), 'action');
  const account = { ...(needsUrl(view) && { [address]: url ?? { secret: address } }), ...(needsKey(view) && { [key]: { secret: key } }) };
  const inputs = Object.entries(account).flatMap(([name, value]) => (typeof value === 'string' ? [] : `\`${name}\``));
  if (inputs.length > 0) note(`It is a service of another company. Set ${inputs.join(' and ')} in \`secrets.env\`.`);
  return { ...named, ports: [port], account };
}
