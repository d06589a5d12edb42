import type { Exporter } from './targets/exporter.js';
import type { ExportTarget } from './output/target-names.js';

/** Loads the code of one target. */
export async function loadExporter(target: ExportTarget): Promise<Exporter> {
  switch (target) {
    case 'terraform':
    case 'cdk':
      return (await import('./targets/aws.js')).awsExporter(target);
    case 'compose':
      return (await import('./targets/compose/index.js')).composeExporter;
    case 'kubernetes':
      return (await import('./targets/kubernetes/index.js')).kubernetesExporter;
    case 'monitoring':
      return (await import('./targets/monitoring/index.js')).monitoringExporter;
    case 'k6':
      return (await import('./targets/k6/index.js')).k6Exporter;
  }
}
