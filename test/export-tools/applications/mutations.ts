/** Wrong definitions that are valid for AWS, each with the fault that a run must find. */
import type { Application } from './application.js';
import type { Container, Definition } from './definition.js';
import type { Fault } from './deploy.js';
import { mailman } from './mailman/index.js';
import { mediawiki } from './mediawiki/index.js';
import { redmine } from './redmine/index.js';

type Mutate = (definition: Definition) => Definition;

interface Mutation {
  readonly name: string;
  readonly application: Application;
  readonly mutate: Mutate;
  readonly fault: Omit<Fault, 'detail'> & { readonly detail: RegExp };
}

const inContainer =
  (component: string, change: (container: Container) => Partial<Container>): Mutate =>
  (definition) => ({
    ...definition,
    tasks: definition.tasks.map((task) =>
      task.component === component ? { ...task, container: { ...task.container, ...change(task.container) } } : task,
    ),
  });

const inVariable = (component: string, name: string, part: RegExp, replacement: string): Mutate =>
  inContainer(component, ({ variables }) => ({ variables: { ...variables, [name]: variables[name].replace(part, replacement) } }));

export const MUTATIONS: readonly Mutation[] = [
  {
    name: 'when all targets share one health path',
    application: mailman,
    mutate: (definition) => ({ ...definition, targetGroups: definition.targetGroups.map((group) => ({ ...group, healthPath: '/' })) }),
    fault: { type: 'unhealthy', subject: 'assets', detail: /GET \/ gets 403/ },
  },
  {
    name: 'when /tmp is a bind mount',
    application: mailman,
    mutate: inContainer('web', () => ({ tmpfs: [], volumes: ['/tmp'] })),
    fault: { type: 'ended', subject: 'web', detail: /No usable temporary directory/ },
  },
  {
    name: 'when the URL of a database has no TLS mode',
    application: mailman,
    mutate: inVariable('loader', 'DATABASE_URL', /\?sslmode=\w+/, ''),
    fault: { type: 'ended', subject: 'loader', detail: /no pg_hba.conf entry .* no encryption/ },
  },
  {
    name: 'when the URL of a database has another password',
    application: mailman,
    mutate: inVariable('migration', 'DATABASE_URL', /@/, 'x@'),
    fault: { type: 'ended', subject: 'migration', detail: /password authentication failed/ },
  },
  {
    name: 'when the URL of a cache has no TLS',
    application: mailman,
    mutate: inVariable('web', 'REDIS_URL', /^rediss/, 'redis'),
    fault: { type: 'no answer', subject: 'post', detail: /redis.exceptions.ConnectionError/ },
  },
  {
    name: 'when the URL of a cache has no token',
    application: mailman,
    mutate: inVariable('web', 'REDIS_URL', /\/\/.*@/, '//'),
    fault: { type: 'no answer', subject: 'post', detail: /Authentication required/ },
  },
  {
    name: 'when a worker reads another queue',
    application: mailman,
    mutate: inVariable('indexer', 'REDIS_URL', /\/1$/, '/2'),
    fault: { type: 'store not reached', subject: 'post', detail: /db gets no .*django_q_task/ },
  },
  {
    name: 'without the rules of a listener',
    application: mailman,
    mutate: (definition) => ({
      ...definition,
      balancers: definition.balancers.map((each) => ({
        ...each,
        listeners: each.listeners.map((listener) => ({ ...listener, rules: [] })),
      })),
    }),
    fault: { type: 'no answer', subject: 'script', detail: /web: Not Found: \/static/ },
  },
  {
    name: 'when a folder of `writable` is not mounted',
    application: redmine,
    mutate: inContainer('web', ({ tmpfs }) => ({ tmpfs: tmpfs.filter(({ path }) => !path.endsWith('/files')) })),
    fault: { type: 'no answer', subject: 'upload', detail: /Read-only file system/ },
  },
  {
    name: 'when a program gets a name that the certificate lacks',
    application: mediawiki,
    mutate: (definition) => {
      const { host } = definition.balancers.find(({ isPublic }) => !isPublic)!;
      return inVariable('wiki', 'LIBRARY_URL', /\/\/[^:]+/, `//${host}`)(definition);
    },
    fault: { type: 'no answer', subject: 'included', detail: /Template fetch failed for https:\/\/inner\.elb/ },
  },
];
