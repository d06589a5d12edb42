import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { sceneOf, type Scene } from '../../../../src/features/export/programs/stand-in/scene.js';
import { design } from '../../export/design.js';

export async function sceneFor(text: string): Promise<Scene> {
  return sceneOf(await design(`users u { rate: 10/s }\n${text}`), { platform: 'containers', prefixOf: (id) => id }, () => undefined);
}

export function stop(server: Server): void {
  server.close().closeAllConnections();
}

/** The server stops after the test. */
export function addressOf(server: Server): string {
  onTestFinished(() => stop(server));
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}
