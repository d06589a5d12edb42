import { taskLines } from '../clouds/aws/resources/machine-bill.js';
import { server } from '../modelling/primitives/server.js';
import { defineKind, inherited, none } from './define-kind.js';

// The base kinds of `component.arch`. Kinds that extend them inherit these parts.

const NOT_A_SERVER = none('serves no requests');
const UNKNOWN_ON_AWS = none('has no counterpart on AWS');

export const componentKind = defineKind('component', {
  behaviour: NOT_A_SERVER,
  rules: [],
  descriptive: ['owner', 'tags'],
  aws: UNKNOWN_ON_AWS,
});

export const placedKind = defineKind('placed', {
  behaviour: server,
  rules: [],
  descriptive: ['in', 'encryption', 'public'],
  aws: UNKNOWN_ON_AWS,
  bill: (view, usage) => taskLines(view, usage).bill(),
  partition: none('stores no data'),
  container: inherited,
});

export const dataStoreKind = defineKind('data_store', {
  behaviour: inherited,
  rules: [],
  aws: inherited,
  bill: inherited,
  partition: inherited,
  container: inherited,
});

export const sourceKind = defineKind('source', { behaviour: NOT_A_SERVER, rules: [], aws: inherited });
export const placeKind = defineKind('place', { behaviour: NOT_A_SERVER, rules: [], aws: inherited });
export const factKind = defineKind('fact', { behaviour: NOT_A_SERVER, rules: [], aws: inherited });
