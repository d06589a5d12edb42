import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder for installed programs and the files of the last runs. Git ignores it. */
export const CACHE = fileURLToPath(new URL('../../../../.reality', import.meta.url));

/** A program or a client library. The version of its first package is recorded with the measurements. */
export interface Software {
  readonly name: string;
  readonly source: 'debian' | 'conda-forge' | 'npm';
  readonly packages: readonly string[];
}

const MISSING: Readonly<Record<string, string>> = {
  micromamba: 'micromamba is not on the PATH. It installs programs from conda-forge; see "Installation" in the documentation of Mamba.',
  'apt-get': 'apt-get is not on the PATH. The suite needs Debian 12.',
};

function output(folder: string, file: string, ...args: string[]): string {
  const { error, status, stdout, stderr } = spawnSync(file, args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 26 });
  if (error) throw new Error((error as NodeJS.ErrnoException).code === 'ENOENT' && file in MISSING ? MISSING[file] : error.message);
  const advice = file === 'apt-get' ? '\nThe package lists may be outdated: run `apt-get update`.' : '';
  if (status !== 0) throw new Error(`\`${file} ${args.join(' ')}\` has failed:\n${stderr.trim()}${advice}`);
  return stdout;
}

/** Unpacks packages with the dependencies that this machine lacks. No script of a package runs, so no service starts. */
function fromDebian(folder: string, packages: readonly string[]): string {
  const plan = output(folder, 'apt-get', 'install', '--simulate', '--no-install-recommends', ...packages);
  const lacking = [...plan.matchAll(/^Inst (\S+)/gm)].map(([, name]) => name);
  output(folder, 'apt-get', 'download', ...new Set([...packages, ...lacking]));
  const archives = readdirSync(folder).filter((file) => file.endsWith('.deb'));
  const main = archives.find((file) => file.startsWith(`${packages[0]}_`))!;
  const version = output(folder, 'dpkg-deb', '--field', main, 'Version');
  for (const archive of archives) {
    output(folder, 'dpkg-deb', '--extract', archive, 'root');
    rmSync(path.join(folder, archive));
  }
  return version.replace(/^\d+:/, '').split(/[-+]/)[0].trim();
}

function fromCondaForge(folder: string, packages: readonly string[]): string {
  const places = ['--root-prefix', path.join(CACHE, 'mamba'), '--prefix', path.join(folder, 'root')];
  output(folder, 'micromamba', 'create', '--yes', ...places, '--override-channels', '--channel', 'conda-forge', ...packages);
  const records = path.join(folder, 'root/conda-meta');
  const installed = readdirSync(records)
    .filter((file) => file.endsWith('.json'))
    .map((file) => JSON.parse(readFileSync(path.join(records, file), 'utf8')) as { name: string; version: string });
  return installed.find(({ name }) => name === packages[0].split('=')[0])!.version;
}

function fromNpm(folder: string, packages: readonly string[]): string {
  output(folder, 'npm', 'install', '--prefix', 'root', '--ignore-scripts', '--no-audit', '--no-fund', '--no-update-notifier', ...packages);
  return packages[0].split('@').at(-1)!;
}

const INSTALLERS = { debian: fromDebian, 'conda-forge': fromCondaForge, npm: fromNpm };

const folderOf = ({ source, name }: Software): string => path.join(CACHE, source, name.toLowerCase());

/** Installs software unless the cache has it, and returns its version. */
export function install(software: Software): string {
  const folder = folderOf(software);
  const receipt = path.join(folder, 'installed.json');
  const packages = software.packages.join(' ');
  const installed = existsSync(receipt) ? (JSON.parse(readFileSync(receipt, 'utf8')) as { packages: string; version: string }) : undefined;
  if (installed?.packages === packages) return installed.version;
  console.log(`Installing ${software.name} from ${software.source}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const version = INSTALLERS[software.source](folder, software.packages);
  writeFileSync(receipt, JSON.stringify({ packages, version }));
  return version;
}

/** The path of an installed file. */
export const fileOf = (software: Software, file: string): string => path.join(folderOf(software), 'root', file);

/** The environment in which an unpacked Debian program finds its unpacked libraries. */
export const librariesOf = (software: Software): Record<string, string> => ({
  LD_LIBRARY_PATH: fileOf(software, `usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu`),
});

/** Loads an installed npm package. */
export const loadClient = (software: Software): any => createRequire(fileOf(software, 'package.json'))(software.packages[0].split('@')[0]);
