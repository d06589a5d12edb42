// Accounts for the definitions of Kubernetes, Helm releases and Compose.
import { sameNamespace, type Cluster } from '../containers/cluster.js';
import type { Pods } from '../containers/pods.js';
import { at, deep, entries, text, texts } from '../data.js';
import { hasBackups } from '../design/assumptions.js';
import { unitOf } from '../helm/manifests.js';
import { assumed, set, type Component, type Notes } from '../system.js';
import { noteUnreadSettings } from './settings.js';
import { proxyTimeouts } from '../containers/proxies.js';

const BACKUP = /backup|(?:pg_?|sql|mongo|db-)dump|volumesnapshot|restic|borg|velero|barman|backrest|wal-?g|archive_command/i;

/** A definition that mentions backups, with its words. */
interface Suspect {
  readonly name: string;
  readonly words: ReadonlySet<string>;
  /** True when it can reach the data of a database without naming it: Velero, or a container with a named volume. */
  readonly isGeneral: boolean;
}

function suspect(name: string, definition: unknown): Suspect[] {
  const written = JSON.stringify([name, definition]);
  if (!BACKUP.test(written)) return [];
  const isGeneral = written.includes('velero') || entries(definition, 'volumes').some(([, path]) => path === '');
  return [{ name, words: new Set(written.split(/[^\w-]+/)), isGeneral }];
}

/** A missing backup is not proven when a definition mentions backups together with the database or one of its volumes. */
function doubtBackup(component: Component, volumes: readonly string[], suspects: readonly Suspect[]): void {
  if (!hasBackups(component) || component.properties.has('backup')) return;
  const names = [component.name, ...component.aliases, ...volumes].filter(Boolean);
  const found = suspects.find(({ words, isGeneral }) => isGeneral || names.some((name) => words.has(name)));
  if (found) set(component, 'backup', 'off', assumed(`${found.name} mentions backups, which are not read`));
}

/** The objects of the cluster must be watched before they are read. */
export function accountForCluster(cluster: Cluster, pods: readonly Pods[], components: readonly Component[], notes: Notes): void {
  const scalers = Map.groupBy(cluster.objects, ({ spec }) => text(at(spec, 'scaleTargetRef') ?? at(spec, 'targetRef'), 'name'));
  const suspects = components.some(hasBackups)
    ? cluster.objects.flatMap(({ kind, name, value }) => (/Secret|Role|Definition/.test(kind) ? [] : suspect(`${kind} ${name}`, value)))
    : [];
  const units = new Set(pods.map((each) => unitOf(each)?.values));
  for (const each of pods) {
    const { component, manifest } = each;
    const unit = unitOf(each);
    const own = scalers.get(manifest.name)?.filter(({ namespace }) => sameNamespace(namespace, manifest.namespace)) ?? [];
    noteUnreadSettings(
      component,
      unit ? [unit.values] : [...[manifest, ...own].map(({ spec }) => spec), proxyTimeouts(component)],
      notes,
      units,
    );
    doubtBackup(component, texts(deep(manifest.spec, 'claimName')), suspects);
  }
}

/** `all` has the watched services of each project by their names, also those that are no components. */
export function accountForServices(
  services: readonly { readonly component: Component; readonly written: unknown }[],
  all: readonly unknown[],
  notes: Notes,
): void {
  const suspects = all.flatMap((each) => entries(each)).flatMap(([name, written]) => suspect(name, written));
  for (const { component, written } of services) {
    noteUnreadSettings(component, [written, proxyTimeouts(component)], notes);
    const volumes = entries(written, 'volumes').map(([, source]) => text(source).replace(/^.*\//, ''));
    doubtBackup(component, volumes, suspects);
  }
}
