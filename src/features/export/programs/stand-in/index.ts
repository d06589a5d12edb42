import { RDS_BUNDLE } from '../application/rds-authority.js';
import { isKind, type Architecture } from '../../../../model/index.js';
import type { ExportFile } from '../../output/files.js';
import { json } from '../../output/text.js';
import { PROGRAM } from './generated/program.js';
import { PACKAGES } from './packages.js';
import { sceneOf } from './scene.js';
import { servicesOf } from './services.js';
import type { StandInTarget } from './target.js';
import { noteFlows } from './unplayed.js';
import { STAND_IN } from './layout.js';
import { isStandIn } from './workloads.js';
import { Notes } from '../../output/notes.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';

export type { StandInTarget } from './target.js';

/** A target with optional stand-ins gets this function from its caller, which loads the program only when it is needed. */
export type StandInFiles = typeof standInFiles;

/** The clients whose servers on AWS have a certificate of RDS, and those with a login in Secrets Manager. */
const OF_RDS = ['postgres', 'mysql', 'mongodb'];
const WITH_LOGIN = [...OF_RDS, 'redis', 'redis-queue', 'rabbitmq'];

/** The folder of the stand-in program. It is empty when every program has an `image`. Each note starts with the ID of a component. */
export function standInFiles(architecture: Architecture, target: StandInTarget): { files: ExportFile[]; notes: PlanNote[] } {
  const standIns = architecture.components.filter((each) => isStandIn(each) && target.prefixOf(each.id) !== undefined);
  if (standIns.length === 0) return { files: [], notes: [] };
  const { noted, note } = new Notes();
  const scene = sceneOf(architecture, target, note);
  const services = servicesOf(standIns, scene);
  noteFlows(scene);

  const clients = new Set(services.flatMap(({ links }) => links.flatMap(({ client }) => client ?? [])));
  const isAws = target.platform === 'aws';
  const hasLambda = isAws && standIns.some((each) => isKind(each, 'function'));
  if (hasLambda && WITH_LOGIN.some((client) => clients.has(client))) clients.add('secrets');
  const needed = new Set([
    STAND_IN.main,
    'probe.js',
    ...(hasLambda ? ['lambda.js'] : []),
    ...[...clients].map((name) => `clients/${name}.js`),
  ]);
  for (const name of needed) for (const imported of PROGRAM[name]?.imports ?? []) needed.add(imported);
  const dependencies = Object.fromEntries(Object.entries(PACKAGES).filter(([name]) => needed.has(name)));
  const texts = {
    'services.json': json(services),
    'package.json': json({ name: 'stand-in', private: true, type: 'module', engines: { node: '>=26' }, dependencies }),
    Dockerfile: dockerfile(isAws && OF_RDS.some((client) => clients.has(client))),
    '.dockerignore': 'node_modules\n',
    '.gitignore': 'node_modules\n',
    ...Object.fromEntries(Object.entries(PROGRAM).flatMap(([name, { text }]) => (needed.has(name) ? [[name, text]] : []))),
  };
  const files = Object.entries(texts).map(([name, text]): ExportFile => ({
    path: `${STAND_IN.folder}/${name}`,
    text,
    ...(name in PROGRAM && { isLibrary: true }),
  }));
  return { files, notes: noted };
}

function dockerfile(trustsRds: boolean): string {
  return [
    'FROM node:26-slim',
    'WORKDIR /app',
    ...(trustsRds ? [`ADD --chmod=444 ${RDS_BUNDLE} rds.pem`, 'ENV NODE_EXTRA_CA_CERTS=/app/rds.pem'] : []),
    'COPY package*.json ./',
    'RUN npm install --no-audit --no-fund',
    'COPY . .',
    'ENV HOST=0.0.0.0',
    'USER 1000:1000',
    `ENTRYPOINT ["node", "/app/${STAND_IN.main}"]`,
    '',
  ].join('\n');
}
