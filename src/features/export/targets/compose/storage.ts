import { isKind } from '../../../../model/index.js';
import { componentsOf, viewOf } from '../../../../catalogue/contracts/view.js';
import { hasPublicObjects } from '../../../../catalogue/contracts/public-buckets.js';
import { signedAccessTo } from '../../../../catalogue/plan-parts/signed-access.js';
import { bucketName, isVolume, partHost } from '../../programs/software.js';
import { toolOf } from '../../programs/telemetry/site.js';
import { variableName } from '../../programs/application/contract.js';
import { amend, type Project } from './project.js';
import type { ComposeService } from './services.js';
import { mountPathOf } from '../../../../catalogue/contracts/program.js';

/** A service that runs code of the user. */
export interface StorageUser {
  readonly id: string;
  readonly host: string;
  /** IDs of the components that it uses. */
  readonly targets: readonly string[];
}

/** Creates the buckets and the volumes, and gives them to applications and to `others`. */
export function addStorage(project: Project, others: readonly StorageUser[]): void {
  const { architecture, plan, hostOf, note } = project;
  const applications = [...plan.workloads.values()].map(({ id, name, links }) => ({
    id,
    host: name,
    targets: links.map(({ to }) => to.id),
  }));
  const usersOf = (store: string, attached: readonly string[] = []): StorageUser[] =>
    [...applications, ...others].filter(({ id, targets }) => targets.includes(store) || attached.includes(id));

  for (const component of componentsOf(architecture, 'object_storage')) {
    const { id } = component;
    const host = hostOf(id);
    const tools = architecture.components.filter((each) => toolOf(each) && !isKind(each, 'jaeger') && each.properties.store === id);
    // Each folder of the gateway is a bucket.
    const folders = [host, ...tools.map((tool) => hostOf(tool.id))].map((owner) => `/data/${bucketName(owner)}`);
    amend(project, host, prepare(project, host, ['mkdir', '-p', ...folders]));
    if (hasPublicObjects(component))
      note(
        id,
        `Its objects are private here. For \`public_read\`, put a bucket policy on \`${bucketName(host)}\` that allows \`s3:GetObject\` to \`*\`.`,
        'step',
      );
    for (const user of usersOf(id)) amend(project, user.host, { environment: { [variableName(host, 'BUCKET')]: bucketName(host) } });
  }

  for (const component of architecture.components.filter(isVolume)) {
    const { id } = component;
    const users = usersOf(id, viewOf<'block_storage'>(component).attached_to);
    if (users.length === 0) {
      note(id, 'It is not exported, because no program mounts it. Stores have their own volumes.');
      continue;
    }
    const name = hostOf(id);
    const path = mountPathOf(name, viewOf<'block_storage'>(component).mount_path);
    // A new volume belongs to root, and the user of an image is unknown.
    const prepared = prepare(project, name, ['chmod', '777', '/data']);
    for (const { host } of users)
      amend(project, host, { environment: { [variableName(name, 'PATH')]: path }, volumes: [`${name}:${path}`], ...prepared });
    note(id, 'It is a volume that all its users share, without limits on size, IOPS or bandwidth.');
  }
}

/** A signature covers the host, so a signer needs the address at which clients reach a bucket. `ports` has the published ones by host name. */
export function addSignedAccess(project: Project, ports: ReadonlyMap<string, number>): void {
  const { architecture, hostOf, note } = project;
  for (const { id } of componentsOf(architecture, 'object_storage')) {
    const host = hostOf(id);
    const [signed, port] = [signedAccessTo(id, architecture), ports.get(host)];
    if (!signed || port === undefined) continue;
    const name = variableName(host, 'PUBLIC_ENDPOINT');
    for (const signer of signed.signers.filter((each) => project.plan.workloads.has(each)))
      amend(project, hostOf(signer), { environment: { [name]: `http://127.0.0.1:${port}` } });
    amend(project, host, { environment: { VGW_CORS_ALLOW_ORIGIN: '*' } });
    note(id, `It accepts signed requests from pages of any origin. ${signed.names} must sign URLs for the host in \`${name}\`.`);
  }
}

/** Adds a service that runs a command on a volume, at `/data`. Returns the dependency on its end. */
function prepare({ services, volumes }: Project, volume: string, command: readonly string[]): Pick<ComposeService, 'depends_on'> {
  const host = partHost(volume, 'setup');
  volumes[volume] = null;
  services[host] = { image: 'busybox:1.37', command, volumes: [`${volume}:/data`] };
  return { depends_on: { [host]: { condition: 'service_completed_successfully' } } };
}
