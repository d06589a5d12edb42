// `npm run types` fails when it accepts one of the marked lines.
import type { View } from '../../src/catalogue/contracts/behaviour.js';
import { sqlTopologyOf } from '../../src/catalogue/contracts/deployment/store-topology.js';
import type { Leader } from '../../src/catalogue/contracts/primitives/leader-replication.js';

declare const database: View<'sql_database'>;
declare const leader: Leader;
declare const build: (leader: Leader) => void;

build({ ...leader, topology: sqlTopologyOf(database) });

// @ts-expect-error Only store-topology.ts constructs a topology.
build({ ...leader, topology: { replicas: 2, waitsFor: 'replicas', acknowledgements: 1, successor: 'replica', needsMajority: false } });
// @ts-expect-error A leader has no count of its own.
build({ ...leader, acknowledgements: 1 });
