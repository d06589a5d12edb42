import { ENTRY, fixed, quiet, type Case } from './case.js';

const TWO_REGIONS = 'region a "us-east-1" region b "eu-west-1" ';

/** Cases of the kinds that route requests: DNS, load balancers and web servers. */
export const ROUTING_CASES: readonly Case[] = [
  // DNS
  fixed(
    'dns/failover-without-health-check',
    'add a health check',
    'load_balancer x dns n { routing: failover  primary: x  secondary: x }',
    'load_balancer x dns n { routing: failover  primary: x  secondary: x  health_check: { interval: 10s, failures: 3 } }',
  ),
  fixed(
    'dns/failover-without-secondary',
    'set the other target as secondary',
    'load_balancer x load_balancer y dns n { routing: failover  targets: [x, y]  primary: x }',
    'load_balancer x load_balancer y dns n { routing: failover  targets: [x, y]  primary: x  secondary: y }',
  ),
  fixed(
    'dns/failover-without-secondary',
    'set the first target as primary and the next as secondary',
    'load_balancer x load_balancer y dns n { routing: failover  targets: [x, y] }',
    'load_balancer x load_balancer y dns n { routing: failover  targets: [x, y]  primary: x  secondary: y }',
  ),
  quiet(
    'dns/failover-same-region',
    'with the secondary in another region',
    `${TWO_REGIONS} load_balancer x { in: a } load_balancer y { in: a } dns n { routing: failover  primary: x  secondary: y }`,
    `${TWO_REGIONS} load_balancer x { in: a } load_balancer y { in: b } dns n { routing: failover  primary: x  secondary: y }`,
  ),
  fixed(
    'dns/slow-failover',
    'lower the TTL',
    'load_balancer x load_balancer y dns n { routing: failover  primary: x  secondary: y  ttl: 1h  health_check: { interval: 10s } }',
    'load_balancer x load_balancer y dns n { routing: failover  primary: x  secondary: y  ttl: 60s  health_check: { interval: 10s } }',
  ),
  fixed(
    'dns/slow-removal',
    'check more often',
    'load_balancer x load_balancer y dns n { routing: failover  primary: x  secondary: y  health_check: { interval: 10m, failures: 3 } }',
    'load_balancer x load_balancer y dns n { routing: failover  primary: x  secondary: y  health_check: { interval: 10s, failures: 3 } }',
  ),
  fixed(
    'dns/slow-removal',
    'lower the TTL',
    'load_balancer x load_balancer y dns n { routing: latency  targets: [x, y]  ttl: 1d  health_check: { interval: 10s } }',
    'load_balancer x load_balancer y dns n { routing: latency  targets: [x, y]  ttl: 60s  health_check: { interval: 10s } }',
  ),
  fixed(
    'dns/geolocation-without-default',
    'add a default location',
    'load_balancer x dns n { routing: geolocation  locations: { europe: x } }',
    'load_balancer x dns n { routing: geolocation  locations: { europe: x, default: x } }',
  ),
  fixed(
    'dns/weights',
    'replace weights of 0 with equal ones',
    'load_balancer x load_balancer y dns n { routing: weighted  targets: [x, y]  weights: { x: 0, y: 0 } }',
    'load_balancer x load_balancer y dns n { routing: weighted  targets: [x, y]  weights: { x: 1, y: 1 } }',
  ),
  fixed(
    'dns/one-target',
    'remove `routing`',
    'load_balancer x dns n { targets: [x]  routing: latency }',
    'load_balancer x dns n { targets: [x] }',
  ),
  fixed(
    'dns/one-target',
    'remove `routing` and `weights`',
    'load_balancer x dns n { targets: [x]  routing: weighted  weights: { x: 1 } }',
    'load_balancer x dns n { targets: [x] }',
  ),
  fixed(
    'dns/private-target',
    'make the target public',
    'web_server w dns n { targets: [w] }',
    'web_server w { public: on } dns n { targets: [w] }',
  ),
  fixed(
    'dns/private-target',
    'make the name of a database private',
    'sql_database d { backup: on } dns n { targets: [d] }',
    'sql_database d { backup: on } dns n { targets: [d]  public: off }',
  ),

  // Load balancers
  fixed('lb/no-redundancy', 'add a second load balancer', 'load_balancer b', 'load_balancer b { redundancy: active_active }'),
  fixed(
    'lb/no-redundancy',
    'add the standby of `active_passive`',
    'load_balancer b { redundancy: active_passive  replicas: 1 }',
    'load_balancer b { redundancy: active_passive  replicas: 2 }',
  ),
  fixed(
    'lb/no-redundancy',
    'set two replicas for `active_active`',
    'load_balancer b { redundancy: active_active  replicas: 1 }',
    'load_balancer b { redundancy: active_active  replicas: 2 }',
  ),
  fixed(
    'lb/no-health-check',
    'add a health check',
    'load_balancer b { redundancy: active_active } web_server w { replicas: 3 } b -> w',
    'load_balancer b { redundancy: active_active  health_check: { interval: 10s, failures: 3 } } web_server w { replicas: 3 } b -> w',
  ),
  fixed(
    'lb/no-rate-limit',
    'add a limit per client',
    `${ENTRY} load_balancer b { tls: terminate } web_server w u -> b -> w`,
    `${ENTRY} load_balancer b { tls: terminate  rate_limit: 50/s per client } web_server w u -> b -> w`,
  ),
  fixed(
    'lb/no-rate-limit',
    'add a limit that ordinary clients do not reach',
    'users u { rate: 10k/s  clients: 100 } load_balancer b { tls: terminate } web_server w { replicas: 100 } u -> b -> w',
    'users u { rate: 10k/s  clients: 100 } load_balancer b { tls: terminate  rate_limit: 200/s per client } web_server w { replicas: 100 } u -> b -> w',
  ),
  quiet(
    'lb/no-rate-limit',
    'with a limit at the web server',
    `${ENTRY} load_balancer b web_server w u -> b -> w`,
    `${ENTRY} load_balancer b web_server w { rate_limit: 10/s per client } u -> b -> w`,
  ),
  fixed(
    'lb/no-rate-limit',
    'add the limit at the web server behind a layer 4 load balancer',
    `${ENTRY} load_balancer b { layer: l4  tls: passthrough } web_server w { tls: terminate } u -> b -> w`,
    `${ENTRY} load_balancer b { layer: l4  tls: passthrough } web_server w { tls: terminate  rate_limit: 50/s per client } u -> b -> w`,
  ),
  quiet(
    'lb/no-rate-limit',
    'with a connection limit on layer 4',
    `${ENTRY} load_balancer b { layer: l4 } app_server s u -> b -> s`,
    `${ENTRY} load_balancer b { layer: l4  connection_limit: 10000 } app_server s u -> b -> s`,
  ),
  fixed(
    'lb/slow-health-check',
    'check more often',
    `${ENTRY} load_balancer b { health_check: { interval: 10m, failures: 3, path: "/up" } } app_server s { replicas: 2 } u -> b -> s`,
    `${ENTRY} load_balancer b { health_check: { interval: 10s, failures: 3, path: "/up" } } app_server s { replicas: 2 } u -> b -> s`,
  ),
  quiet(
    'lb/slow-health-check',
    'with the passive check of nginx',
    `${ENTRY} load_balancer b { health_check: { interval: 10m } } app_server s { replicas: 2 } u -> b -> s`,
    `${ENTRY} load_balancer b { health_check: { interval: 10m }  engine: nginx } app_server s { replicas: 2 } u -> b -> s`,
  ),
  fixed(
    'load/limit-admits-overload',
    'give one client a part of the spare capacity',
    `users u { rate: 100/s } api_gateway g { rate_limit: 10k/s per client } app_server s { time: 10ms  replicas: 2 } u -> g -> s`,
    `users u { rate: 100/s } api_gateway g { rate_limit: 70/s per client } app_server s { time: 10ms  replicas: 2 } u -> g -> s`,
  ),
  quiet(
    'load/limit-admits-overload',
    'with a capacity that rests on a default time',
    `users u { rate: 10/s } load_balancer b { rate_limit: 10k/s per client } app_server s { time: 10ms } u -> b -> s`,
    `users u { rate: 10/s } load_balancer b { rate_limit: 10k/s per client } app_server s u -> b -> s`,
  ),
  fixed(
    'lb/limit-above-capacity',
    'lower the limit to the capacity',
    `users u { rate: 10/s } load_balancer b { rate_limit: 500/s } app_server s { time: 10ms  replicas: 2 } u -> b -> s`,
    `users u { rate: 10/s } load_balancer b { rate_limit: 170/s } app_server s { time: 10ms  replicas: 2 } u -> b -> s`,
  ),
  quiet(
    'lb/limit-above-capacity',
    'with a queue that buffers the burst',
    `users u { rate: 10/s } load_balancer b { rate_limit: 500/s } app_server s { time: 1ms } worker w { time: 10ms } flow f { u -> b -> s -> w }`,
    `users u { rate: 10/s } load_balancer b { rate_limit: 500/s } app_server s { time: 1ms } message_queue q worker w { time: 10ms } flow f { u -> b -> s ~> q: publish  q ~> w }`,
  ),
  fixed(
    'lb/l4-with-l7-features',
    'move authentication to layer 7',
    'load_balancer b { layer: l4  authentication: oidc }',
    'load_balancer b { layer: l7  authentication: oidc }',
  ),
  fixed(
    'lb/l4-with-l7-features',
    'move authorisation to layer 7',
    'load_balancer b { layer: l4  authorization: scopes }',
    'load_balancer b { layer: l7  authorization: scopes }',
  ),
  fixed(
    'lb/split-shares',
    'scale the shares to 100%',
    'app_server a { replicas: 2 } app_server b { replicas: 2 } load_balancer l { split: { a: 90%, b: 30% } } l -> a l -> b',
    'app_server a { replicas: 2 } app_server b { replicas: 2 } load_balancer l { split: { a: 75%, b: 25% } } l -> a l -> b',
  ),
  fixed(
    'lb/targets-in-sequence',
    'the balancer chooses one',
    'users u { rate: 1/s } app_server a app_server b load_balancer l flow f { u -> l  l -> a  l -> b }',
    'users u { rate: 1/s } app_server a app_server b load_balancer l { targets: [a, b] } flow f { u -> l  l -> a  l -> b }',
  ),
  fixed(
    'lb/inferred-targets',
    'the design states the choice',
    'users u { rate: 1/s } app_server a app_server b load_balancer l u -> l l -> a l -> b',
    'users u { rate: 1/s } app_server a app_server b load_balancer l { targets: [a, b] } u -> l l -> a l -> b',
  ),
  fixed(
    'lb/weights-per-replica',
    'each replica has a weight',
    'users u { rate: 1/s } app_server a { replicas: 2 } app_server b load_balancer l { targets: [a, b] algorithm: weighted_round_robin weights: [3, 1] } flow f { u -> l -> a }',
    'users u { rate: 1/s } app_server a { replicas: 2 } app_server b load_balancer l { targets: [a, b] algorithm: weighted_round_robin weights: [3, 3, 2] } flow f { u -> l -> a }',
  ),
  fixed(
    'flows/independent-blocks',
    'each request takes one block',
    'users u { rate: 1/s } app_server a app_server b flow f { 70% { u -> a } 30% { u -> b } }',
    'users u { rate: 1/s } app_server a app_server b flow f { 70% { u -> a } else 30% { u -> b } }',
  ),
  fixed(
    'lb/choice-of-one',
    'add a second replica to choose from',
    'load_balancer b { algorithm: least_connections } app_server s b -> s',
    'load_balancer b { algorithm: least_connections } app_server s { replicas: 2 } b -> s',
  ),
  fixed(
    'lb/hardware-in-cloud',
    'change the type to software',
    'region r "us-east-1" load_balancer b { in: r  type: hardware }',
    'region r "us-east-1" load_balancer b { in: r  type: software }',
  ),
  fixed(
    'lb/sticky-and-algorithm',
    'remove `sticky`',
    'load_balancer b { algorithm: least_connections  sticky: on }',
    'load_balancer b { algorithm: least_connections }',
  ),

  // Web servers
  fixed(
    'web/sessions-lost',
    'make the server stateless',
    'web_server w { replicas: 2  stateless: off }',
    'web_server w { replicas: 2  stateless: on }',
  ),
  quiet(
    'web/sessions-lost',
    'with sticky sessions at the load balancer',
    'load_balancer b web_server w { replicas: 2  stateless: off } b -> w',
    'load_balancer b { sticky: on } web_server w { replicas: 2  stateless: off } b -> w',
  ),
  fixed(
    'web/no-validation',
    'validate requests',
    `${ENTRY} web_server w { invalid: 5% } sql_database d u -> w -> d`,
    `${ENTRY} web_server w { invalid: 5%  validate_requests: on } sql_database d u -> w -> d`,
  ),
];
