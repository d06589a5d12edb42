// The clients of a rehearsal, loaded on demand. This file is JavaScript, because clients/ has its own type check with other options.
export const CLIENTS = {
  broker: () => import('../broker/client.js'),
  http: () => import('../../clients/http.js'),
  postgres: () => import('../../clients/postgres.js'),
  rabbitmq: () => import('../../clients/rabbitmq.js'),
  redis: () => import('../../clients/redis.js'),
  'redis-queue': () => import('../../clients/redis-queue.js'),
};
