import { cloudKind } from '../../../aws-resources/cloud-kind.js';
import { describeService, planService } from '../../../aws-resources/container-service.js';

/** The effect on AWS of the properties that application servers and workers have. */
export const SERVER_PROPERTIES = {
  exported: [
    'in',
    'runs_in',
    'replicas',
    'zones',
    'zone',
    'scaling',
    'instance',
    'spot',
    'concurrency',
    'workers',
    'cpu_share',
    'memory',
    'public',
    'encryption',
    'owner',
    'tags',
    'image',
    'command',
    'port',
    'env',
    'secrets',
    'writable',
    'startup',
    'liveness',
    'rollout',
  ],
  external: {
    authentication: 'is up to the application in the container',
    codel: 'is up to the application in the container',
    scheduling: 'is up to the application in the container',
    pool_idle_timeout: 'is a setting of the application in the container',
    connection_pool: 'is a setting of the application in the container',
    queue: 'is a setting of the application in the container',
    queue_timeout: 'is a setting of the application in the container',
    routing: 'is fixed by Service Connect, which takes the tasks in turn',
    drop_cancelled: 'is up to the application in the container',
    deployments: 'is up to your pipeline; ECS starts new tasks before it stops the old ones',
    socket_limit: 'is a setting of the application in the container',
    startup_calls: 'is up to the application in the container',
    threads: 'is a setting of the application in the container',
    timeout: 'is a setting of the application in the container',
  },
  unsupported: { restart_backoff: 'is up to the platform that runs the containers' },
} as const;

export const appServerOnAws = cloudKind<'app_server'>({
  kind: 'app_server',
  ...SERVER_PROPERTIES,
  plan: planService,
  describe: describeService,
});
