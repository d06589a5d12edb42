import { password } from '../../../../modelling/container.js';
import type { Engine } from '../../../define-engine.js';

export const influxdb: Engine<'time_series_database'> = {
  container: ({ retention }, key) => ({
    image: 'influxdb:2-alpine',
    environment: {
      DOCKER_INFLUXDB_INIT_MODE: 'setup',
      DOCKER_INFLUXDB_INIT_USERNAME: 'app',
      DOCKER_INFLUXDB_INIT_PASSWORD: password(key),
      DOCKER_INFLUXDB_INIT_ORG: 'app',
      DOCKER_INFLUXDB_INIT_BUCKET: 'app',
      DOCKER_INFLUXDB_INIT_RETENTION: `${Math.max(1, Math.ceil(retention / 3600))}h`,
    },
    account: { user: 'app', database: 'app' },
    ready: ['influx', 'ping'],
    port: 8086,
    metrics: 8086,
    data: '/var/lib/influxdb2',
  }),
  aws: {
    unsupported: 'The engine `influxdb` is not exported to AWS. `engine: victoriametrics` is, as Amazon Managed Service for Prometheus.',
  },
};
