import { expect, test } from 'vitest';
import { exportArchitecture, reconcile, type Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

test('a folder with MinIO keeps it in each later export', async () => {
  const architecture = await design('app_server app  object_storage files  app -> files');
  const text = 'services:\n  files:\n    image: minio/minio:latest\nvolumes:\n  files: null\n';
  let last: Pick<Exported, 'files' | 'kept' | 'losses'> = { files: [{ path: 'docker-compose.yml', text }], kept: null, losses: [] };
  for (let turn = 0; turn < 2; turn++) {
    last = exportArchitecture(architecture, 'compose', reconcile(last.files, null, new Map(), { kept: last.kept }).manifest.text);
    expect(last.files[0].text).toMatch(/image: minio\/minio.*MINIO_ROOT_PASSWORD: \$\{FILES_PASSWORD/s);
    expect(last.losses).toEqual([]);
  }
});
