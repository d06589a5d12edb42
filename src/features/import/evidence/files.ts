// The meaning of a file for its program, by its path in the folder of the program.
import { baseName } from '../input/disk.js';
import { snakeCase } from '../words.js';
import { profileIn } from './lines.js';

const CODE = /\.(?:py|rb|[cm]?[jt]s|go|java|kt|scala|cs|php|exs?|rs)$/;
export const DATA = /\.(?:ya?ml|properties|toml|ini|conf|cfg|json|env)(?:\.(?:erb|template))?$/;
const CONFIGURATION =
  /(?:^|\/)(?:conf|configs?|configuration|settings|etc)\/(?:[^/]+\/)?[^/]+$|(?:config|settings|\bconf|\bgunicorn|\buwsgi|\bknexfile)\b[^/]*$|\b(?:application|bootstrap)[^/]*\.(?:ya?ml|properties)$/;
/** Files of deployments, of build tools, and of the scripts of developers. */
const OF_TOOLS =
  /(?:^|\/)(?:k8s|kubernetes|helm\w*|charts?|deploy\w*|terraform|ansible|infra\w*|cdk|scripts?|tools|prometheus|grafana)[/.]|compose|(?<!next|nuxt|app|database|db)\.conf(?:ig)?\.[cm]?[jt]s$|[jt]sconfig|webpack|setupProxy|proxy\.conf\.json|conftest|\.(?:min|d)\.[jt]s$/;

export function roleOf(path: string): 'configuration' | 'code' | undefined {
  if (/(?:^|\/)\.env\.prod(?:uction)?$/.test(path)) return 'configuration';
  const isCode = CODE.test(path);
  if (!(isCode || DATA.test(path)) || OF_TOOLS.test(path) || baseName(path).startsWith('.') || profileOf(path) === 'dev') return undefined;
  if (CONFIGURATION.test(path) && !/\.(?:java|kt|scala|cs|go|rs)$/.test(path)) return 'configuration';
  return isCode ? 'code' : undefined;
}

/** The environment or the profile for which a file is written. */
export function profileOf(path: string): string | undefined {
  const words = path.replace(/src\/main\/(?:java|kotlin|scala)\/.*\//, '').replace(/(?<=[a-z])(?=[A-Z])|\W/g, '_');
  const variant = /^(?:application-|bootstrap-|appsettings\.|config[-.])([\w-]+)\.(?:ya?ml|properties|json|toml)$/.exec(
    baseName(path),
  )?.[1];
  if (/(?:example|sample)(?:_[a-z]+)?$/.test(words)) return 'dev';
  return profileIn(words.toLowerCase()) ?? (variant && snakeCase(variant));
}
