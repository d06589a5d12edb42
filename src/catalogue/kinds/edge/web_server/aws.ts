import { cloudKind } from '../../../aws-resources/cloud-kind.js';
import { describeService, planService } from '../../../aws-resources/container-service.js';

const APPLICATION = 'is up to the application in the container';

export const webServerOnAws = cloudKind<'web_server'>({
  kind: 'web_server',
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
    'public',
    'encryption',
    'tls',
    'owner',
    'tags',
    'image',
    'command',
    'port',
    'env',
    'secrets',
    'writable',
  ],
  external: {
    codel: 'is up to the application in the container',
    queue: 'is a setting of the application in the container',
    queue_timeout: 'is a setting of the application in the container',
    routing: 'is fixed by Service Connect, which takes the tasks in turn',
    drop_cancelled: 'is up to the application in the container',
    deployments: 'is up to your pipeline; ECS starts new tasks before it stops the old ones',
    socket_limit: 'is a setting of the application in the container',
    validate_requests: APPLICATION,
    authentication: APPLICATION,
    authorization: APPLICATION,
    tls_resumption: APPLICATION,
    cache: APPLICATION,
    burst: APPLICATION,
    burst_delay: APPLICATION,
    rate_limit: `${APPLICATION}; the rate limit of a load balancer is exported, as a rule of its WAF`,
  },
  plan: planService,
  describe: describeService,
});
