/** Reads the objects of Kubernetes and the services of Compose from their texts. */
import { parseAllDocuments } from 'yaml';

interface YamlResource {
  /** `Deployment/api`, or the name of a service. */
  readonly address: string;
  readonly name: string;
  readonly settings: Map<string, string>;
}

type Mapping = Readonly<Record<string, unknown>>;

const COMPOSE = 'docker-compose.yml';

/** Labels, hashes and the start order change no behaviour. The rules of alerts and the names of Secrets follow from the other settings. */
const IGNORED = new Set(['metadata', 'labels', 'depends_on', 'groups', 'valueFrom']);

export function isYaml(path: string): boolean {
  return path === COMPOSE || (path.endsWith('.yaml') && !path.endsWith('kustomization.yaml'));
}

export function yamlResources(path: string, text: string): YamlResource[] {
  return documentsOf(text).flatMap(({ kind, metadata, services, spec, data }) => {
    if (path === COMPOSE) return Object.entries(mappingOf(services)).map(([name, service]) => resource(name, name, service));
    const { name } = mappingOf(metadata);
    return typeof kind === 'string' && typeof name === 'string' ? resource(`${kind}/${name}`, name, spec ?? { environment: data }) : [];
  });
}

/** The texts of version 0.1 can have edits. No export has aliases, so a text with one has no known objects. */
function documentsOf(text: string): Mapping[] {
  try {
    return parseAllDocuments(text).map((document) => mappingOf(document.toJS({ maxAliasCount: 0 })));
  } catch {
    return [];
  }
}

function mappingOf(value: unknown): Mapping {
  return typeof value === 'object' && value !== null ? (value as Mapping) : {};
}

function resource(address: string, name: string, body: unknown): YamlResource {
  const settings = new Map<string, string>();
  const read = (value: unknown, path: string): void => {
    if (Array.isArray(value) && value.every((each) => mappingOf(each) === each)) {
      for (const [index, each] of value.entries()) {
        const { name: id, ...rest } = mappingOf(each);
        read(rest, `${path}[${typeof id === 'string' ? id : index}]`);
      }
    } else if (!Array.isArray(value) && Object.keys(mappingOf(value)).length > 0) {
      for (const [key, each] of Object.entries(mappingOf(value)))
        if (!IGNORED.has(key)) read(each, `${path}.${key === 'env' ? 'environment' : key}`);
    } else if (value !== undefined) settings.set(path.replace(/^\.(?:template\.spec\.)?/, ''), JSON.stringify(value));
  };
  read(body, '');
  return { address, name, settings };
}
