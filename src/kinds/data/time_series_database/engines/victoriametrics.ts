import type { Engine } from '../../../define-engine.js';

export const victoriametrics: Engine<'time_series_database'> = {
  container: ({ retention }) => ({
    image: 'victoriametrics/victoria-metrics:v1.106.1',
    command: [`-retentionPeriod=${Math.max(1, Math.ceil(retention / 86_400))}d`, '-storageDataPath=/storage'],
    port: 8428,
    metrics: 8428,
    data: '/storage',
  }),
  aws: {
    substitute:
      'VictoriaMetrics is exported as Amazon Managed Service for Prometheus, which supports PromQL but not MetricsQL. Its URL for queries ends in `query` instead of `remote_write`.',
  },
};
