import { parse } from 'yaml';
import type { ComposeService } from '../../../../../src/features/export/targets/compose/services.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { exported, find } from '../kubernetes/cluster.js';
import { design } from '../../design.js';

export async function composeService(text: string, name: string): Promise<ComposeService> {
  const file = exportArchitecture(await design(text), 'compose').files.find(({ path }) => path === 'docker-compose.yml')!;
  return (parse(file.text) as { services: Record<string, ComposeService> }).services[name]!;
}

export async function composeVariables(text: string, name: string): Promise<object> {
  return (await composeService(text, name)).environment ?? {};
}

/** The variables of a Deployment: texts, and references to keys of Secrets. */
export async function kubernetesVariables(text: string, name: string): Promise<object> {
  const cluster = await exported(text);
  const secrets = find(cluster, 'Deployment', name, 'spec.template.spec.containers.0.env') ?? [];
  return {
    ...(find(cluster, 'ConfigMap', name, 'data') as object),
    ...Object.fromEntries((secrets as { name: string; valueFrom: object }[]).map((each) => [each.name, each.valueFrom])),
  };
}
