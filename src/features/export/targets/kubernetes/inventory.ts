// The objects that an export applies, read from its texts. Patterns are much faster than a parser.

/** An object, or a Helm release. */
export interface Applied {
  /** The name of its region. */
  readonly cluster: string;
  readonly namespace: string;
  /** Its kind with its group, as kubectl takes it: `deployment.apps`. For a release: `helm.CHART`. */
  readonly type: string;
  readonly name: string;
  /** The name of its component. */
  readonly owner: string;
  /** The place of its data: the volumes of a StatefulSet, or the Kafka cluster of a topic. Otherwise empty. */
  readonly claim: string;
}

export interface AppliedText extends Applied {
  readonly text: string;
}

type Texts = ReadonlyMap<string, string>;

/** Files with objects of many components. */
const SHARED_FILES = new Set(['network-policies', 'pod-monitors']);

const first = (pattern: RegExp, text = ''): string => pattern.exec(text)?.[1] ?? '';
const nameIn = (text?: string): string => first(/^metadata:\n {2}name: "?([a-z][a-z0-9.-]*)"?$/m, text);

/** `usual` is the namespace of a folder that has lost the file with it. */
export function inventoryOf(texts: Texts, clusters: readonly string[], usual = ''): AppliedText[] {
  return clusters.flatMap((cluster) => {
    const folder = clusters.length > 1 ? `${cluster}/` : '';
    const namespace = nameIn(texts.get(`${folder}namespace.yaml`)) || usual;
    const files = [...(texts.get(`${folder}kustomization.yaml`) ?? '').matchAll(/^ *- ([a-z0-9-]+)\.yaml$/gm)];
    const objects = files.flatMap(([, file = '']) =>
      (texts.get(`${folder}${file}.yaml`) ?? '').split(/^---\n/m).map((text) => ({ cluster, namespace, ...objectIn(text, file) })),
    );
    return [...objects, ...releasesIn(texts, folder, cluster)].filter((each) => each.name !== '' && each.type !== 'namespace');
  });
}

function objectIn(text: string, file: string): Omit<AppliedText, 'cluster' | 'namespace'> {
  const kind = first(/^kind: (\w+)$/m, text).toLowerCase();
  const group = first(/^apiVersion: ([a-z0-9.]+)\//m, text);
  const name = nameIn(text);
  return {
    type: group === '' ? kind : `${kind}.${group}`,
    name,
    owner: SHARED_FILES.has(file) || kind === 'kafkatopic' ? name.replace(/(?:--|\.).*/, '') : file,
    claim: first(kind === 'kafkatopic' ? /strimzi\.io\/cluster: "?([a-z0-9-]+)/ : /^ {2}volumeClaimTemplates:.+?name: (\w+)/ms, text),
    text,
  };
}

function releasesIn(texts: Texts, folder: string, cluster: string): AppliedText[] {
  const commands = (texts.get('README.md') ?? '').matchAll(/^helm upgrade --install ([a-z0-9-]+) ([a-z-]+) .* -n ([a-z0-9-]+) -f (\S+)$/gm);
  return [...commands].flatMap(([, name = '', chart = '', namespace = '', path = '']) =>
    path.startsWith(`${folder}helm/`)
      ? { cluster, namespace, type: `helm.${chart}`, name, owner: name, claim: '', text: texts.get(path) ?? '' }
      : [],
  );
}

export function isRelease({ type }: Applied): boolean {
  return type.startsWith('helm.');
}

/** The `replicas` of a Deployment; 0 without the field. */
export function replicasOf({ text }: AppliedText): number {
  return Number(first(/^ {2}replicas: (\d+)$/m, text));
}
