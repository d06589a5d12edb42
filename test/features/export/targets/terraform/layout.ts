import { reconcile, type Exported } from '../../../../../src/features/export/index.js';

/** Services and functions that differ in region, machines, volumes, secrets, sidecars and networks. */
export const VARIED = `
  region east "us-east-1" { zones: 2 }
  region west "eu-west-1" { zones: 2 }
  app_server web { in: east  scaling: { min: 2, max: 4, target: 60% } }
  app_server api { in: east  instance: "m7g.large"  instrument: [logs, traces] }
  app_server plain { in: east }
  app_server far { in: west }
  function resize { in: east  provisioned: 1 }
  function notify { in: east  command: ["mail.handler"] }
  otel_collector collector { in: east  exports_to: [lines, spans] }
  loki lines { in: east }
  tempo spans { in: east }
  file_storage media { in: east }
  sql_database orders { in: east }
  web -> api -> orders
  api -> media
  web -> resize -> media
  resize -> notify`;

export function manifestOf({ files, kept }: Exported): string {
  return reconcile(files, null, new Map(), { kept }).manifest.text;
}
