import { fileURLToPath } from 'node:url';
import { fileOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

export const GUNICORN: Software = { name: 'gunicorn', source: 'debian', packages: ['python3-gunicorn'] };

/** Starts synchronous workers that run `gunicorn_app.py`. */
export async function startGunicorn(lab: Lab, workers: number, downstream: Server): Promise<Server> {
  const port = await lab.freePort();
  return startServer(lab, port, {
    file: '/usr/bin/python3',
    args: ['-B', '-m', 'gunicorn', '--workers', workers, '--bind', `${HOST}:${port}`, '--preload', 'gunicorn_app:app'],
    env: {
      PYTHONPATH: `${fileOf(GUNICORN, 'usr/lib/python3/dist-packages')}:${fileURLToPath(new URL('.', import.meta.url))}`,
      DOWNSTREAM_HOST: HOST,
      DOWNSTREAM_PORT: String(downstream.port),
    },
    stopSignal: 'SIGINT',
  });
}
