import { expect, test } from 'vitest';
import { machinesOf } from '../../src/analysis/machines.js';
import { componentAt } from '../../src/catalogue/contracts/view.js';
import { design } from '../catalogue/kinds/design.js';

test.each<[string, number | null]>([
  ['app_server x { replicas: 2 }', 2],
  ['sql_database x { replicas: 2 }', 3],
  ['kind records extends sql_database { replicas: 2 } records x', 3],
  ['kind spare extends app_server { replicas: 0 } spare x { replicas: 2 }', 2],
  ['document_database x { replicas: 2 }', 3],
  ['document_database x { replicas: 2  shards: 4 }', 12],
  ['graph_database x { replicas: 2 }', 3],
  ['cache x { replicas: 2  shards: 3 }', 6],
  ['cache x { replicas: 0 }', 1],
  ['search_engine x { nodes: 5  shards: 10  replicas: 1 }', 5],
  ['load_balancer x { redundancy: none }', 1],
  ['load_balancer x { redundancy: active_passive }', 2],
  ['message_queue brokers { replicas: 5  message_queue x }', null],
  ['users x { rate: 1/s }', null],
])('the machines of `%s` are %s', async (text, machines) => {
  const architecture = await design(text);
  const component = componentAt(architecture, 'x') ?? componentAt(architecture, 'brokers.x');
  expect(component && machinesOf(architecture, component)).toBe(machines);
  expect(component).toBeTruthy();
});
