import { password } from '../../../../modelling/container.js';
import type { Engine } from '../../../define-engine.js';

export const timescaledb: Engine<'time_series_database'> = {
  container: (_, key) => ({
    image: 'timescale/timescaledb:2.17.2-pg16',
    environment: {
      POSTGRES_DB: 'app',
      POSTGRES_USER: 'app',
      POSTGRES_PASSWORD: password(key),
      PGDATA: '/var/lib/postgresql/data/pgdata',
    },
    account: { user: 'app', database: 'app' },
    ready: ['pg_isready', '-U', 'app'],
    port: 5432,
    data: '/var/lib/postgresql/data',
  }),
  aws: {
    unsupported: 'The engine `timescaledb` is not exported to AWS. `engine: victoriametrics` is, as Amazon Managed Service for Prometheus.',
  },
};
