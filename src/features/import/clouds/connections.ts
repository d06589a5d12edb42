import { textOf, valuesOf, type Resource, type Resources } from '../aws/resources.js';
import { number, text } from '../data.js';
import { set, type Component } from '../system.js';

/** Reads `max_connections` from a parameter group of RDS, the flags of Cloud SQL or a server configuration of Azure. */
export function setConnections(database: Component, resource: Resource, resources: Resources): void {
  const holders = [resource, ...resources.targets(resource, 'parametergroupname dbparametergroupname dbclusterparametergroupname')];
  const types = 'azurerm_postgresql_flexible_server_configuration azurerm_mysql_flexible_server_configuration';
  const parameters = [
    ...holders.flatMap((each) => valuesOf(each, 'parameter parameters databaseflags')),
    ...resources.attached(resource, types, 'serverid servername').map(({ values }) => values),
  ];
  const named = parameters.find((each) => text(each, 'name') === 'max_connections');
  const limit = number(named, 'value') ?? Number(textOf({ values: parameters }, 'maxconnections'));
  if (Number.isInteger(limit) && limit >= 1) set(database, 'connections', limit, 'max_connections');
}
