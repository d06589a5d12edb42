import { cloudKind } from '../../../aws-resources/cloud-kind.js';
import { LOAD_PROPERTIES, PLACED_PROPERTIES } from '../replaced-on-aws.js';

export const otelCollectorOnAws = cloudKind<'otel_collector'>({
  kind: 'otel_collector',
  exported: [...PLACED_PROPERTIES],
  modelOnly: [...LOAD_PROPERTIES, 'batch', 'linger', 'buffer', 'decision_wait', 'memory'],
  unsupported: {
    receives: 'is not exported: logs go to CloudWatch, and metrics to the workspace of a `prometheus`',
    exports_to: 'is not exported: logs go to CloudWatch, and metrics to the workspace of a `prometheus`',
  },
  plan: (view, context) => {
    context.note(
      view.component,
      'It is not exported. Run the collector of AWS (ADOT) as a sidecar of your containers, with `otel-collector.yml` of the monitoring export.',
    );
    return null;
  },
  describe: () => null,
});
