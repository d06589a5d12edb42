// A Kubernetes control plane on loopback. Its nodes have no kubelet, so pods are admitted and scheduled, and never run.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { openSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KubernetesObject } from '../../../src/features/export/targets/kubernetes/objects.js';

const CONTROLLERS = 'deployment,replicaset,statefulset,job,serviceaccount,horizontalpodautoscaling,disruption';
const FAST = '--leader-elect=false --secure-port=0 --kube-api-qps=500 --kube-api-burst=1000 --kubeconfig=config';

/** A server-side apply refuses unknown fields itself. The validation of kubectl would load all schemas for each apply. */
export const APPLY = ['apply', '--server-side', '--force-conflicts', '--validate=false', '-o', 'json'];

export async function eventually(holds: () => boolean, seconds = 120): Promise<boolean> {
  for (const end = Date.now() + 1000 * seconds; Date.now() < end; await sleep(500)) if (holds()) return true;
  return false;
}

export class ControlPlane {
  private readonly servers: ChildProcess[] = [];

  constructor(private readonly folder: string) {}

  async start(definitions: string): Promise<void> {
    this.writeCredentials();
    this.serve('etcd --data-dir=etcd --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379');
    this.serve(
      'kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --cert-dir=certificates',
      '--endpoint-reconciler-type=none --token-auth-file=tokens --service-cluster-ip-range=10.96.0.0/16',
      '--service-account-key-file=key --service-account-signing-key-file=key --service-account-issuer=test',
      '--disable-admission-plugins=TaintNodesByCondition',
    );
    if (!(await eventually(() => this.attempt(['get', '--raw', '/readyz']).error === null)))
      throw new Error(
        `The API server has not started:\n${readFileSync(path.join(this.folder, 'kube-apiserver.log'), 'utf8').slice(-2000)}`,
      );
    this.serve('kube-scheduler', FAST);
    this.serve('kube-controller-manager', FAST, `--controllers=${CONTROLLERS}`);
    this.kubectl(['create', '-R', '-f', definitions]);
    this.kubectl(['wait', '--for=condition=Established', 'crd', '--all']);
    this.kubectl(['create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...nodes(), ...storageClasses()] }));
    const unknown = JSON.stringify({
      apiVersion: 'rabbitmq.com/v1beta1',
      kind: 'RabbitmqCluster',
      metadata: { name: 'a' },
      spec: { typo: 1 },
    });
    if (!this.attempt([...APPLY, '-f', '-'], unknown).error?.includes('typo'))
      throw new Error('The API server has not refused an unknown field.');
  }

  stop(): void {
    for (const server of this.servers) server.kill('SIGKILL');
  }

  attempt(args: readonly string[], input = ''): { output: string; error: string | null } {
    const options = { cwd: this.folder, input, encoding: 'utf8', maxBuffer: 2 ** 29 } as const;
    const { status, stdout, stderr, error } = spawnSync('kubectl', ['--kubeconfig=config', '--cache-dir=cache', ...args], options);
    if (error) throw error;
    return { output: stdout, error: status === 0 ? null : stderr };
  }

  kubectl(args: readonly string[], input = ''): string {
    const { output, error } = this.attempt(args, input);
    if (error !== null) throw new Error(`kubectl ${args.join(' ')}: ${error}`);
    return output;
  }

  /** The objects at a path of the API. */
  list(address: string): KubernetesObject[] {
    return itemsIn(this.kubectl(['get', '--raw', address]));
  }

  private serve(...command: string[]): void {
    const [program = '', ...args] = command.join(' ').split(' ');
    const log = openSync(path.join(this.folder, `${program}.log`), 'w');
    this.servers.push(spawn(program, args, { cwd: this.folder, stdio: ['ignore', log, log] }));
  }

  private writeCredentials(): void {
    const token = randomUUID();
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'test', cluster: { server: 'https://127.0.0.1:6443', 'certificate-authority': 'certificates/apiserver.crt' } }],
      users: [{ name: 'test', user: { token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    };
    const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ type: 'pkcs1', format: 'pem' });
    for (const [name, text] of Object.entries({ key, tokens: `${token},test,1,system:masters\n`, config: JSON.stringify(config) }))
      writeFileSync(path.join(this.folder, name), text);
  }
}

export function itemsIn(json: string): KubernetesObject[] {
  const value = JSON.parse(json) as KubernetesObject & { items?: KubernetesObject[] };
  return value.items ?? [value];
}

/** One node in each of six zones, with room for every design. */
function nodes(): object[] {
  const capacity = { cpu: '100000', memory: '1000Ti', pods: '100000' };
  return ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'topology.kubernetes.io/zone': name, 'kubernetes.io/hostname': name } },
    status: { capacity, conditions: [{ type: 'Ready', status: 'True' }] },
  }));
}

function storageClasses(): object[] {
  return ['usual', 'encrypted', 'shared-files', 'shared-files-encrypted'].map((name) => ({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name, annotations: { 'storageclass.kubernetes.io/is-default-class': String(name === 'usual') } },
    provisioner: 'test.invalid/none',
    allowVolumeExpansion: true,
  }));
}
