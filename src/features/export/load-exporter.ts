import type { Exporter } from './exporter.js';
import type { ExportTarget } from './targets.js';

/** Loads the code of one target. */
export async function loadExporter(target: ExportTarget): Promise<Exporter> {
  switch (target) {
    case 'terraform':
    case 'cdk':
      return (await import('./aws.js')).awsExporter(target);
    case 'compose':
      return (await import('./compose/index.js')).composeExporter;
    case 'kubernetes':
      return (await import('./kubernetes/index.js')).kubernetesExporter;
    case 'monitoring':
      return (await import('./monitoring/index.js')).monitoringExporter;
    case 'k6':
      return (await import('./k6/index.js')).k6Exporter;
  }
}
