import type { DatabasePlan } from '../../../../catalogue/aws-resources/plan.js';
import { CLIENTS } from '../../programs/database-users/script.js';
import { call, constant, create, fields, object, path, perform, type Code, type Statement } from './code.js';
import { tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

/** Statements for the generated users of a database. `secretReplicas` are the other regions that read its secrets. */
export function createUsers(scope: Scope, database: DatabasePlan, secretReplicas: readonly Code[]): Statement[] {
  const { origin, follows, users } = database;
  const key = camel(origin.key);
  const source = scope.plan.regions.flatMap(({ databases }) => databases).find((each) => each.origin.key === follows?.key);
  if (source?.users)
    return [perform(call('followUsers', path(`${key}Database`), path(`props.source.databases.${camel(source.origin.key)}`)))];
  const client = CLIENTS[database.engine];
  if (!users || !client) return [];
  const props = object([
    ['component', origin.component],
    ['database', path(`${key}Database`)],
    ['databaseName', database.databaseName ?? ''],
    ['port', database.port],
    ['securityGroup', path(`groups.${key}`)],
    ['client', fields({ ...client })],
    ['names', users],
    ['secretReplicas', secretReplicas.length > 0 ? secretReplicas : undefined],
    ['network', path('network')],
    ['config', path('props.config')],
  ]);
  // No ID of a component has a dash.
  const id = `${pascal(origin.key)}-Users`;
  scope.recordConstruct(origin, id);
  return [constant(`${key}DatabaseUsers`, create('DatabaseUsers', path('this'), id, props)), tagged(`${key}DatabaseUsers`, origin)];
}
