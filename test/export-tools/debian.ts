/** Tools from Debian packages that npm does not have. They are used from the path if installed, and otherwise unpacked next to the tests. */
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { run, type Ran } from './terraform/run.js';

const cache = path.join(path.dirname(fileURLToPath(import.meta.url)), 'node_modules/.cache');
const PROGRAMS = {
  promtool: { packages: ['prometheus'], folder: 'usr/bin', versionOption: '--version' },
  amtool: { packages: ['prometheus-alertmanager'], folder: 'usr/bin', versionOption: '--version' },
  haproxy: {
    packages: ['haproxy', 'liblua5.3-0', 'libopentracing-c-wrapper0', 'libopentracing1'],
    folder: 'usr/sbin',
    versionOption: '-v',
  },
};
/** Docker Compose of Debian 12, a Python program, with its interpreter and modules. */
const COMPOSE = [
  ...['docker-compose', 'python3.11-minimal', 'libpython3.11-minimal', 'libpython3.11-stdlib', 'libyaml-0-2'],
  ...[
    'attr',
    'cached-property',
    'certifi',
    'chardet',
    'charset-normalizer',
    'distro',
    'distutils',
    'docker',
    'dockerpty',
    'docopt',
    'dotenv',
  ]
    .concat(['idna', 'jsonschema', 'pkg-resources', 'pyrsistent', 'requests', 'six', 'texttable', 'urllib3', 'websocket', 'yaml'])
    .map((module) => `python3-${module}`),
];

export type Tool = keyof typeof PROGRAMS;
export type Tools = (tool: Tool, args: readonly string[], cwd: string) => Promise<Ran>;

/** Unpacks packages into a folder, once, and returns the folder. */
async function unpack(name: string, packages: readonly string[]): Promise<string> {
  const folder = path.join(cache, name);
  if (existsSync(path.join(folder, 'usr'))) return folder;
  mkdirSync(folder, { recursive: true });
  await run('apt-get', ['download', ...packages], folder);
  for (const file of readdirSync(folder).filter((each) => each.endsWith('.deb'))) await run('dpkg', ['-x', file, '.'], folder);
  return folder;
}

/** The environment in which programs find the unpacked libraries. */
function around(folder: string): NodeJS.ProcessEnv {
  return { ...process.env, LD_LIBRARY_PATH: path.join(folder, `usr/lib/${os.machine()}-linux-gnu`) };
}

/** Returns a function that runs these tools; null if one is not available. */
export async function debianTools(...wanted: readonly Tool[]): Promise<Tools | null> {
  const folders = new Map<Tool, string>();
  const tools: Tools = (tool, args, cwd) => {
    const unpacked = folders.get(tool);
    return unpacked === undefined
      ? run(tool, args, cwd)
      : run(path.join(unpacked, PROGRAMS[tool].folder, tool), args, cwd, around(unpacked));
  };
  const works = async (tool: Tool): Promise<boolean> => (await tools(tool, [PROGRAMS[tool].versionOption], '/')).code === 0;
  for (const tool of wanted) {
    if (await works(tool)) continue;
    folders.set(tool, await unpack(`debian-${tool}`, PROGRAMS[tool].packages));
    if (!(await works(tool))) return null;
  }
  return tools;
}

export type Compose = (args: readonly string[], cwd: string) => Promise<Ran>;

/** Returns a function that runs Docker Compose, which needs no Docker engine to validate a project; null if it is not available. */
export async function composeTool(): Promise<Compose | null> {
  const answers = async (compose: Compose): Promise<boolean> => (await compose(['version'], '/')).code === 0;
  const plugin: Compose = (args, cwd) => run('docker', ['compose', ...args], cwd);
  if (await answers(plugin)) return plugin;
  const installed: Compose = (args, cwd) => run('docker-compose', args, cwd);
  if (await answers(installed)) return installed;
  const folder = await unpack('debian-compose', COMPOSE);
  const environment = {
    ...around(folder),
    // Without stored bytecode, each start compiles all modules again, which takes a second.
    PYTHONDONTWRITEBYTECODE: '',
    PYTHONHOME: path.join(folder, 'usr'),
    PYTHONPATH: path.join(folder, 'usr/lib/python3/dist-packages'),
  };
  const unpacked: Compose = (args, cwd) => run(path.join(folder, 'usr/bin/python3.11'), ['-m', 'compose', ...args], cwd, environment);
  return (await answers(unpacked)) ? unpacked : null;
}
