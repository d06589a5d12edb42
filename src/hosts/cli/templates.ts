import { EXAMPLE_TEMPLATES, type Template } from '../../platform/files/templates.js';

const FIRST = `// A web site in seven statements. Change a number and look at what follows from it.
region main "us-east-1"
users visitors { rate: 80/s  from: { north_america: 100% } }
load_balancer entry { in: main  redundancy: active_active  tls: terminate }
web_server web { in: main  replicas: 2 }
sql_database db { in: main }
visitors -> entry { timeout: 10s } -> web -> db
expect p99(default) < 100ms
`;

const CACHED = `architecture cached "A read-mostly site with a cache"

region main "us-east-1" { provider: aws  zones: 3 }

users visitors "Visitors" { rate: 2k/s  from: { north_america: 100% } }

load_balancer entry {
  in: main
  redundancy: active_active
  tls: terminate
  authentication: oidc
  rate_limit: 50/s per client
  health_check: { interval: 10s, failures: 3 }
}

app_server api { in: main  replicas: 6  time: 4ms  cores: 8  contention: 0% }

dataset articles { objects: 500k  object_size: 8KiB  popularity: zipf(0.9) }

cache pages { in: main  replication_factor: 2  holds: articles  capacity: 2GiB  ttl: 10m }

sql_database store { in: main  replication_factor: 2  acks: 2  backup: on  encryption: at_rest }

flow read "Read an article" {
  share: 95%
  visitors -> entry { timeout: 10s } -> api
  api -> pages: read
    on miss -> store: read
}

flow write "Write a comment" {
  share: 5%
  visitors -> entry { timeout: 10s } -> api -> store: write
}

scenario store_lost "The database primary dies" {
  duration: 5m
  at 60s: fail store.primary for 60s
  expect availability(read) >= 90%
}

expect p99(read) < 100ms
expect utilisation(api) < 70%
`;

const STORM = `// A pause of five seconds starts a retry storm that never ends. A short queue prevents it.
//   spandrel rehearse storm.arch --scenario hiccup
//   spandrel rehearse storm.arch --scenario hiccup --set queue_limit=10
let queue_limit = 100k

users shoppers { rate: 60/s }
app_server shop { replicas: 2  time: 5ms }
app_server stock { replicas: 4  time: 40ms  cores: 1  queue: queue_limit }

flow buy {
  shoppers -> shop { timeout: 10s }
  shop -> stock { timeout: 1s, retries: 3, backoff: 100ms }
}

scenario hiccup {
  duration: 2m
  at 20s: pause stock for 5s
  expect recovery_time(buy) < 30s
}
`;

/** The templates of `spandrel new`. Each has no errors and can be simulated. The shortest has warnings, so that a new user can try the fixes. */
export const TEMPLATES: readonly Template[] = [
  { name: 'first', title: 'a web site in seven statements', text: FIRST },
  { name: 'cached', title: 'a read-mostly site with a cache, two flows and a failure to survive', text: CACHED },
  ...EXAMPLE_TEMPLATES,
  { name: 'storm', title: 'a retry storm after a short pause, to rehearse', text: STORM },
];
