// The content that tells a developer's Compose project from one on a server.
import { pairs } from '../containers/compose-files.js';
import { imageName } from '../containers/workloads.js';
import { at, entries, list, text, texts } from '../data.js';
import { folderOf, join, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { assumed, type Component } from '../system.js';

const EMULATOR = /localstack|azurite|emulator|-local$|elasticmq|mock|fake|mailhog|mailcatcher|mailpit|maildev/;
const DEVELOPMENT = /(?<![a-z])(?:dev|development|local|debug)(?![a-z])/i;
const MODE = /^(?:\w+_)?(?:ENV|ENVIRONMENT|PROFILES_ACTIVE|SETTINGS_MODULE|CONFIGURATION)$/;
const RELOADS = /--reload\b|\b(?:runserver|nodemon|debugpy|webpack-dev-server|(?:run|yarn|pnpm|next) (?:start:)?dev)\b/;
const PROJECT_FILES = ['package.json', 'Gemfile', 'go.mod', 'composer.json', 'pyproject.toml', '__init__.py', 'manage.py', 'src'];

function servicesOf(sources: readonly Source[]): { path: string; service: unknown }[] {
  return sources.flatMap(({ format, path, value }) =>
    format === 'Docker Compose' ? entries(value, 'services').map(([, service]) => ({ path, service })) : [],
  );
}

/** The first sign of development in some Compose files, as a clause. A mode of production overrules all signs. */
export function developmentSign(sources: readonly Source[], disk: Disk): string | undefined {
  const services = servicesOf(sources).filter(({ service }) => at(service, 'profiles') === undefined);
  const modes = services.flatMap(({ service }) => valuesOf(service, MODE));
  if (modes.filter((mode) => /prod/i.test(mode)).length * 2 >= Math.max(1, modes.length)) return undefined;
  for (const { path, service } of services) {
    const sign = signOf(service, folderOf(path), disk);
    if (sign !== undefined) return `${path} ${sign}`;
  }
  return undefined;
}

function valuesOf(service: unknown, key: RegExp): string[] {
  return entries(pairs(at(service, 'environment'))).flatMap(([name, value]) => (key.test(name) ? text(value) : []));
}

function signOf(service: unknown, folder: string, disk: Disk): string | undefined {
  const mountsCode = list(service, 'volumes').some((volume) => {
    const source = text(at(volume, 'source') ?? volume).replace(/:.*/, '');
    if (!source.startsWith('.')) return false;
    const path = join(folder, source);
    if (/(?:^|\/)src$/.test(path) || (path === folder && at(service, 'build') !== undefined)) return true;
    return PROJECT_FILES.some((name) => disk.kind(join(path, name)) !== null);
  });
  if (mountsCode) return 'mounts the source code';
  if (DEVELOPMENT.test(`${text(service, 'build', 'dockerfile')} ${text(service, 'build', 'target')}`))
    return 'builds an image for development';
  if (EMULATOR.test(imageName(text(service, 'image')))) return 'runs an emulator';
  const debugs =
    RELOADS.test(texts(service, 'command').join(' ')) ||
    valuesOf(service, MODE).some((mode) => DEVELOPMENT.test(mode)) ||
    valuesOf(service, /^(?:[A-Z]+_)?DEBUG$/).some((value) => /^(?:true|1|on)$/i.test(value));
  return debugs ? 'runs a program in a mode for development' : undefined;
}

/** True when a Compose project builds programs that it neither publishes nor restarts. Beside another deployment, that is a sign too. */
export function isTransient(sources: readonly Source[]): boolean {
  const built = servicesOf(sources).filter(({ service }) => at(service, 'build'));
  return (
    built.length > 0 &&
    built.every(
      ({ service }) => !text(service, 'image').includes('/') && !at(service, 'deploy') && !/always|unless/.test(text(service, 'restart')),
    )
  );
}

const REDUNDANCY = /^(?:replicas|acks|redundancy|nodes|master_eligible|shards|replication_factor|backup|failover)$/;

/** The replicas and backups of a development set-up say nothing about the system, so no warning may rest on them. */
export function doubtRedundancy(components: readonly Component[]): void {
  for (const { properties } of components) {
    for (const [name, { value, isAbsent }] of properties) {
      if (isAbsent) properties.delete(name);
      else if (REDUNDANCY.test(name)) properties.set(name, { value, ...assumed() });
    }
  }
}
