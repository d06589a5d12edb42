import { ENTRY, fixed, quiet, type Case } from './case.js';

const SERVICES = `${ENTRY} load_balancer l app_server a app_server b app_server c function d app_server e message_queue q sql_database s`;
const CHAIN = `${SERVICES} flow f { u -> a -> b -> c -> d -> e }`;

/** Cases of single calls of a flow, and of scenarios. */
export const FLOW_CASES: readonly Case[] = [
  // Chains of services
  quiet(
    'flows/long-chain',
    'with a load balancer and a store around four services',
    CHAIN,
    `${SERVICES} flow f { u -> l -> a -> b -> c -> d -> s }`,
  ),
  quiet('flows/long-chain', 'with a queue in the chain', CHAIN, `${SERVICES} flow f { u -> a -> b -> q -> c -> d -> e }`),
  quiet('flows/long-chain', 'with a fallback', CHAIN, `${SERVICES} flow f { u -> a -> b -> c -> d  d -> e on failure -> s }`),

  // Flows
  fixed(
    'flows/shares',
    'scale the shares to 100%',
    'users u { rate: 1/s } app_server s flow f { share: 30%  u -> s } flow g { share: 30%  u -> s }',
    'users u { rate: 1/s } app_server s flow f { share: 50%  u -> s } flow g { share: 50%  u -> s }',
  ),
  fixed(
    'flows/timeout-below-p99',
    'double the timeout',
    'users u { rate: 1/s } app_server s { time: 1ms } app_server t { time: 10ms } flow f { u -> s  s -> t { timeout: 40ms } }',
    'users u { rate: 1/s } app_server s { time: 1ms } app_server t { time: 10ms } flow f { u -> s  s -> t { timeout: 80ms } }',
  ),
  fixed(
    'flows/retries-without-backoff',
    'add a backoff',
    `${ENTRY} app_server s app_server t flow f { u -> s  s -> t { timeout: 1s, retries: 2 } }`,
    `${ENTRY} app_server s app_server t flow f { u -> s  s -> t { timeout: 1s, retries: 2, backoff: 50ms } }`,
  ),
  fixed(
    'flows/retry-amplification',
    'retry at the first call only',
    `${ENTRY} app_server s app_server t flow f { u -> s { retries: 2, backoff: 1s }  s -> t { retries: 2, backoff: 1s } }`,
    `${ENTRY} app_server s app_server t flow f { u -> s { retries: 2, backoff: 1s }  s -> t { retries: 0, backoff: 1s } }`,
  ),
  quiet(
    'flows/waits-for-itself',
    'with an asynchronous call back',
    `${ENTRY} app_server s { threads: 8 } app_server t web_server w flow f { u -> s -> w -> t -> s }`,
    `${ENTRY} app_server s { threads: 8 } app_server t web_server w flow f { u -> s -> w -> t ~> s }`,
  ),
  quiet(
    'flows/waits-for-itself',
    'with two sequential calls',
    `${ENTRY} app_server s { threads: 8 } app_server t flow f { u -> s -> t -> s }`,
    `${ENTRY} app_server s { threads: 8 } app_server t flow f { u -> s -> t  s -> t }`,
  ),
  quiet(
    'flows/waits-for-itself',
    'without a thread limit',
    `${ENTRY} app_server s { replicas: 2  threads: 5 } app_server t flow f { u -> s -> t -> s }`,
    `${ENTRY} app_server s { replicas: 2 } app_server t flow f { u -> s -> t -> s }`,
  ),

  // Scenarios
  quiet(
    'scenario/no-effect',
    'with a fault that the component supports',
    'app_server s scenario x { at 1s: flush s }',
    'app_server s scenario x { at 1s: fail s }',
  ),
  quiet(
    'scenario/nothing-happens',
    'with an event',
    'app_server s scenario x { duration: 1m }',
    'app_server s scenario x { at 1s: fail s }',
  ),
];
