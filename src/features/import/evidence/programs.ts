// Collects the files, the variables and the command of each program.
import { commandSettings, type Setting } from '../addresses.js';
import { parseDockerfile } from '../containers/dockerfile.js';
import { softwareOfImage } from '../containers/workloads.js';
import { ensure, only, unique } from '../data.js';
import { baseName, folderOf, join } from '../input/disk.js';
import { withoutSecrets } from '../secrets/index.js';
import type { Component } from '../system.js';
import { snakeCase } from '../words.js';
import { DATA, profileOf, roleOf } from './files.js';
import { applicationsIn, findFolders, plainName } from './folders.js';
import { linesOf, plainLines, profileIn, type Line, type Variables } from './lines.js';
import type { Repository } from './repository.js';

export interface Program {
  readonly component: Component;
  /** The programs with the same folder, including this one. */
  readonly siblings: readonly Component[];
  readonly variables: Variables;
  readonly command: readonly Setting[];
  /** The lines of the scripts that its command runs. */
  readonly scripts: readonly Line[];
  /** The lines of its configuration that apply to the deployment. */
  readonly lines: readonly Line[];
  /** The lines that may apply: those of other profiles, and those that several programs share. */
  readonly uncertain: readonly Line[];
  readonly code: readonly string[];
}

const FOREIGN = /^ {0,4}"?(?:apiVersion|openapi|swagger|scrape_configs|image|AWSTemplateFormatVersion|containerDefinitions)"?:/m;
const PROXY = /^[ \t]*(?:(?:proxy|uwsgi|fastcgi)_pass|upstream|default_backend) (?!=)/m;
const isOption = ({ key }: Setting): boolean => key === 'command' || key.startsWith('-');

export class Programs {
  private readonly parsed = new Map<string, readonly Line[]>();
  private readonly located = new Map<string, readonly Line[]>();
  private readonly sourcesByFolder: ReadonlyMap<string, readonly string[]>;
  /** The folders of the first deployment, for environments with other images. */
  private readonly folders = new Map<string, string | undefined>();
  private isFirst = true;

  /** `sources` has the paths of all deployment files. `definitions` reads them, also after the search has reached a limit. */
  constructor(
    readonly repository: Repository,
    private readonly definitions: Repository,
    private readonly sources: ReadonlySet<string>,
  ) {
    this.sourcesByFolder = Map.groupBy([...sources], folderOf);
  }

  lines(path: string): readonly Line[] {
    if (!this.repository.spend('lines', 0, path)) return [];
    const lines = ensure(this.parsed, path, () => linesOf(this.repository.text(path), path));
    return this.repository.spend('lines', lines.length, path) ? lines : [];
  }

  /** A line as the evidence in a design. */
  cite({ path, number }: Line): string {
    const parts = this.repository.relative(path).split('/');
    const short = parts.join('/').length > 110 ? [parts[0] ?? '', '…', ...parts.slice(-2)] : parts;
    return `${short.map((part) => withoutSecrets(part)).join('/')}:${number}`;
  }

  /** The line that states a setting of a deployment: in its own file, in the definition of the component, or in a file beside that. */
  locate({ place = '', dockerfile }: Component, { key, value, file }: Setting): Line | undefined {
    const [, own = '', start = '0'] = /^(.*?)(?::(\d+))?$/.exec(place) ?? [];
    const beside = own === '' ? [] : (this.sourcesByFolder.get(folderOf(own)) ?? []);
    const paths = unique([file, own, dockerfile, ...beside.slice(0, 20)]).flatMap((path) =>
      path && this.definitions.has(path) ? path : [],
    );
    const word = key === 'command' ? value : key;
    const found = paths.flatMap((path) => {
      const lines = this.definitions.text(path).includes(word)
        ? ensure(this.located, path, () => plainLines(this.definitions.text(path), path))
        : [];
      const hits = lines.flatMap((line, index) =>
        line.text.includes(word) ? { line, hasValue: (line.text + (lines[index + 1]?.text ?? '')).includes(value) } : [],
      );
      return [...hits.filter(({ line }) => path === own && line.number >= Number(start)), ...hits];
    });
    return (found.find(({ hasValue }) => hasValue) ?? found[0])?.line;
  }

  /** `system` has all components, also those that run no code of the user. */
  of(components: readonly Component[], system: readonly Component[], stage: string | undefined): Program[] {
    const { repository } = this;
    findFolders(components, repository);
    for (const each of components) {
      const first = ensure(this.folders, plainName(each.name), () => each.code);
      if (!this.isFirst) each.code ??= first;
    }
    this.isFirst = false;
    const withoutCode = system.filter(({ code }) => code === undefined);
    const foreignNames = new Set(withoutCode.filter(({ image }) => image).map(({ name }) => name));
    const foreignFiles = new Set(withoutCode.flatMap(({ settings = [] }) => settings.map(({ file }) => file)));
    const byFolder = Map.groupBy(components, ({ code }) => code);
    const all = unique(unique([...repository.roots, ...byFolder.keys()]).flatMap((each) => (each ? repository.filesBelow(each) : [])));
    // An application that is not deployed is no part of the one around it.
    for (const folder of applicationsIn(all)) ensure(byFolder, folder, () => []);
    const ownerOf = (path: string): string => {
      let folder = path;
      while (folder !== '.' && !byFolder.has(folder)) folder = folder.slice(0, Math.max(0, folder.lastIndexOf('/'))) || '.';
      return folder;
    };
    const owned = Map.groupBy(all, ownerOf);
    const byName = Map.groupBy(components, ({ name }) => plainName(name));
    const namesake = (path: string): Component | undefined => only(byName.get(plainName(baseName(path).replace(DATA, ''))));
    const data = all.filter(
      (path) => DATA.test(path) && !this.sources.has(path) && roleOf(repository.relative(path).replace(/[^/]*$/, 'config/$&')),
    );
    const neighbours = Map.groupBy(data, folderOf);
    // A folder with the files of several programs belongs to none, like that of a configuration server.
    const central = new Set(
      [...neighbours].filter(([, own]) => unique(own.flatMap((path) => namesake(path) ?? [])).length > 1).map(([each]) => each),
    );
    const named = Map.groupBy(
      // In the folder of one program, a file with the name of another one configures a client.
      data.filter(
        (path) => /conf|settings|\.env$/.test(repository.relative(path)) && (central.has(folderOf(path)) || !byFolder.has(ownerOf(path))),
      ),
      namesake,
    );
    const roles = new Map<string, Map<ReturnType<typeof roleOf>, string[]>>();
    return components.map((component): Program => {
      const { code = '', settings = [] } = component;
      const files = owned.get(code) ?? [];
      const inside = (path: string): string => (path.startsWith(`${code}/`) ? path.slice(code.length + 1) : repository.relative(path));
      const byRole = ensure(roles, code, () => Map.groupBy(files, (path) => (this.sources.has(path) ? undefined : roleOf(inside(path)))));
      // Compose has applied the Dockerfile of a build.
      const isBuilt = component.dockerfile !== undefined;
      if (code !== '') component.dockerfile ??= join(code, 'Dockerfile');
      const image = parseDockerfile(component.dockerfile && !isBuilt ? repository.text(component.dockerfile) : '', code, '', new Map());
      const variables = new Map<string, Setting>([...image.variables].map(([key, value]) => [key, { key, value }]));
      for (const setting of settings) if (!isOption(setting)) variables.set(setting.key, setting);
      const stated = settings.filter((each) => isOption(each) && each.value !== '');
      const command = stated.length > 0 ? stated : commandSettings([...image.entrypoint, ...image.command]);
      const active = new Set([undefined, 'default', 'production', stage]);
      for (const { key, value } of [...variables.values(), ...command])
        if (/profile|env(?:ironment)?$/i.test(key)) for (const each of value.split(',').map(snakeCase)) active.add(profileIn(each) ?? each);
      const mounted = new Set(settings.map(({ file }) => file));
      const isOwn = (path: string): boolean =>
        !DATA.test(path) ||
        !(
          FOREIGN.test(repository.text(path)) ||
          (PROXY.test(repository.text(path)) && (mounted.has(path) || !softwareOfImage(image.base)))
        );
      const read = (paths: readonly string[]): Line[] =>
        paths.filter(isOwn).flatMap((path) => {
          const profile = profileOf(inside(path));
          return this.lines(path).map((line) => ({ ...line, profile: profile ?? line.profile }));
        });
      const namedFiles = named.get(component) ?? [];
      const isCommon = (path: string): boolean => /\/(?:application|common|default|shared)\./.test(path);
      const isOfOthers = (path: string): boolean =>
        foreignFiles.has(path) ||
        (DATA.test(path) &&
          inside(path)
            .split('/')
            .some((part) => foreignNames.has(part))) ||
        (central.has(folderOf(path)) && (isCommon(path) || namesake(path) !== undefined));
      const lines = read(unique([...(byRole.get('configuration') ?? []).filter((path) => !isOfOthers(path)), ...namedFiles]));
      return {
        component,
        siblings: code === '' ? [component] : (byFolder.get(code) ?? []),
        variables,
        command,
        scripts: command
          .filter(({ value }) => /^[\w./-]*(?:\.sh|\/[\w-]+)$/.test(value))
          .flatMap(
            ({ value }) => only(files.filter((path) => baseName(path) === baseName(value) && profileOf(inside(path)) !== 'dev')) ?? [],
          )
          .flatMap((path) => this.lines(path)),
        lines: withoutOverridden(
          lines.filter(({ profile }) => active.has(profile)),
          variables,
        ),
        uncertain: [
          ...lines.filter(({ profile }) => !active.has(profile) && profileIn(profile ?? '') === undefined),
          ...read(unique(namedFiles.map(folderOf)).flatMap((folder) => neighbours.get(folder)?.filter(isCommon) ?? [])),
        ],
        code: byRole.get('code') ?? [],
      };
    });
  }
}

/** A profile replaces the same key of the base, and so does a variable such as `SPRING_DATASOURCE_URL`. */
function withoutOverridden(lines: readonly Line[], variables: Variables): Line[] {
  const letters = (key: string): string => key.replace(/[\W_]/g, '').toLowerCase();
  // A key of one word, such as `url`, has another meaning in each file.
  const idOf = ({ key, path }: Line): string => (key.includes('_') ? key : `${path} ${key}`);
  const ofProfiles = new Set(lines.filter(({ profile }) => profile !== undefined).map(idOf));
  const ofVariables = new Set([...variables.keys()].filter((key) => key.includes('_')).map(letters));
  return lines.filter(
    (line) =>
      (line.profile !== undefined || !ofProfiles.has(idOf(line))) && (!ofVariables.has(letters(line.key)) || /env|\$/i.test(line.value)),
  );
}
