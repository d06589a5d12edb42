import { describe, expect, test } from 'vitest';
import { exportArchitecture, type ExportTarget } from '../../../src/features/export/index.js';
import { exported, find } from './targets/kubernetes/cluster.js';
import { built } from './built/index.js';
import { design } from './design.js';

const text = (engine: string): string => `region home "eu-west-1" users u { rate: 10/s } load_balancer entry { in: home }
  app_server api { in: home  cpu_share: 0.1  scaling: { max: 9, requests: 2.5/s, target: 70% } }
  message_queue jobs { in: home  engine: ${engine} } worker packer { in: home  scaling: { max: 9, lag: 200 } }
  flow f { u -> entry -> api ~> jobs ~> packer }`;

async function fileOf(target: ExportTarget, engine: string, name: string): Promise<{ text: string; notes: string }> {
  const { files, notes } = exportArchitecture(await design(text(engine)), target);
  const found = target === 'terraform' ? built({ files }).text(name) : files.find(({ path }) => path.endsWith(name))?.text;
  return { text: found?.replace(/\s+/g, ' ') ?? '', notes: notes.join('\n') };
}

describe('autoscaling on requests and on the lag', () => {
  test('Terraform has a policy for each signal', async () => {
    const { text: compute, notes } = await fileOf('terraform', 'sqs', 'aws_appautoscaling_policy');
    const policies = [...compute.matchAll(/"aws_appautoscaling_policy".*? name = "([\w-]+)".*?target_value = (\d+)/g)].map(
      ([, name, value]) => `${name} ${value}`,
    );
    expect(policies).toEqual(['api-cpu 70', 'api-requests 150', 'packer-backlog 200']);
    expect(compute).toContain('expression = "(m0 + m1) / tasks"');
    expect(notes).not.toContain('`scaling.');
  });

  test('the CDK has the same policies', async () => {
    const { text: stack } = await fileOf('cdk', 'sqs', 'app-stack.ts');
    expect(stack).toMatch(/scaleOnRequestCount\('Requests', \{ requestsPerTarget: 150,/);
    expect(stack).toMatch(/new BacklogScaling\(packerService.*jobs\.queue\.queueName\], messages: 200,/);
    expect(stack.match(/ target: \d+/g)).toEqual([' target: 70']);
  });

  test('a lag that AWS does not track falls back to the CPU, with a note', async () => {
    const { text: compute, notes } = await fileOf('terraform', 'kafka', 'aws_appautoscaling_policy');
    expect(compute).toContain('"packer-cpu"');
    expect(notes).toContain(
      '`scaling.lag` is exported only for SQS queues of the same region and export. It scales on a CPU utilisation of 60%.',
    );
  });

  test('a consumer with `min: 0` keeps one replica, with a note', async () => {
    const idle = text('sqs').replace('{ max: 9, lag', '{ min: 0, max: 9, lag');
    const { files, notes } = exportArchitecture(await design(idle), 'terraform');
    expect(
      built({ files })
        .text('aws_appautoscaling_target')
        .match(/(?<=min_capacity\s*=\s*)\d+/g),
    ).toEqual(['1', '1']);
    expect(notes.join()).toContain('It keeps one task');
    expect(find(await exported(idle), 'HorizontalPodAutoscaler', 'packer', 'spec.minReplicas')).toBe(1);
  });

  test('Kubernetes has a metric for each signal', async () => {
    const cluster = await exported(text('kafka'));
    expect(find(cluster, 'HorizontalPodAutoscaler', 'api', 'spec.metrics')).toMatchObject([
      { resource: { target: { averageUtilization: 70 } } },
      { pods: { target: { averageValue: '2500m' } } },
    ]);
    expect(find(cluster, 'HorizontalPodAutoscaler', 'packer', 'spec.metrics')).toMatchObject([
      { external: { target: { averageValue: '200' } } },
    ]);
  });
});

test('a CPU limit is exported to Kubernetes and Compose as it is written', async () => {
  const resources = find(await exported(text('kafka')), 'Deployment', 'api', 'spec.template.spec.containers.0.resources');
  expect(resources).toMatchObject({ requests: { cpu: '100m' }, limits: { cpu: '100m' } });
  const { text: compose } = await fileOf('compose', 'kafka', 'docker-compose.yml');
  expect(compose.match(/cpus: \S+/g)).toEqual(['cpus: "0.1"']);
});
