import { textOf, valuesOf, type Resource, type Resources } from '../aws/resources.js';
import { ensure, only, stringsIn, unique } from '../data.js';
import { withTemplates } from './properties.js';

/** A role on one resource. */
export interface Grant {
  readonly target: Resource;
  readonly sends: boolean;
  readonly receives: boolean;
}

const BINDING = /^(?!google_(?:project|folder|organization)_)\w+_iam_(?:member|binding)$|^azurerm_\w*role_assignment$/;
const SCOPE = 'scope bucket topic subscription service name cloudfunction instance';
/** Roles that give access to data, or that invoke a program. */
const USES =
  /Data (?:Owner|Contributor|Reader|Sender|Receiver|Message)|storage\.object|storage\.admin|pubsub\.(?:publisher|subscriber)|invoker|enqueuer|databaseUser|bigtable\.(?:user|reader)/;

/** The roles of each program. An identity that several programs share proves no call. */
export function grantsOf(programs: readonly Resource[], resources: Resources): Map<Resource, Grant[]> {
  const identitiesOf = (program: Resource): Resource[] =>
    withTemplates(program, resources).flatMap((each) =>
      resources.targets(each, 'serviceaccount serviceaccountname serviceaccountemail identityids userassignedresourceids'),
    );
  const holders = Map.groupBy(
    programs.flatMap((program) => [program, ...identitiesOf(program)].map((identity) => ({ identity, program }))),
    ({ identity }) => identity,
  );
  const grants = new Map<Resource, Grant[]>();
  for (const binding of resources.all.filter(({ type }) => BINDING.test(type))) {
    const role = textOf(binding, 'role roledefinitionname');
    if (!USES.test(role) && !binding.type.includes('_cosmosdb_')) continue;
    const direction = { sends: /Sender|publisher|enqueuer/.test(role), receives: /Receiver|Processor|subscriber/.test(role) };
    for (const identity of resources.targets(binding, 'member members principalid')) {
      const program = only(unique(holders.get(identity)?.map((each) => each.program) ?? []));
      if (program) ensure(grants, program, () => []).push(...resources.targets(binding, SCOPE).map((target) => ({ target, ...direction })));
    }
  }
  return grants;
}

/** The resources that everybody may invoke. */
export function publicResources(resources: Resources): Resource[] {
  const admitsAll = (each: Resource): boolean => stringsIn(valuesOf(each, 'member members')).includes('allUsers');
  return resources.all.flatMap((each) => {
    const isOpen =
      admitsAll(each) || resources.targets(each, 'policydata').some(admitsAll) || textOf(each, 'invokeriamdisabled') === 'true';
    if (!isOpen) return [];
    return each.type.includes('_iam_') ? resources.targets(each, SCOPE) : each;
  });
}
