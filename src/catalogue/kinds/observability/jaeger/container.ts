import type { SoftwareOf } from '../../../contracts/container.js';

/** The only folder that the user of the image can write to. */
const DATA = '/tmp';

/** Stores traces in Badger. The default configuration has them in memory. */
const CONFIGURATION = {
  receivers: { otlp: { protocols: { grpc: { endpoint: '0.0.0.0:4317' }, http: { endpoint: '0.0.0.0:4318' } } } },
  exporters: { jaeger_storage_exporter: { trace_storage: 'disk' } },
  extensions: {
    jaeger_storage: {
      backends: { disk: { badger: { ephemeral: false, directories: { keys: `${DATA}/keys`, values: `${DATA}/values` } } } },
    },
    jaeger_query: { storage: { traces: 'disk' } },
  },
  service: {
    extensions: ['jaeger_storage', 'jaeger_query'],
    pipelines: { traces: { receivers: ['otlp'], exporters: ['jaeger_storage_exporter'] } },
  },
};

export const jaegerContainer: SoftwareOf<'jaeger'> = () => ({
  image: 'jaegertracing/jaeger:2.20.0',
  command: ['--config=env:JAEGER_CONFIGURATION'],
  environment: { JAEGER_CONFIGURATION: JSON.stringify(CONFIGURATION) },
  port: 16686,
  data: DATA,
});
