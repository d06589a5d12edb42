import { fileOf, librariesOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

export const NGINX: Software = { name: 'nginx', source: 'debian', packages: ['nginx'] };

/** The settings for `access.log` in the format `combined`, followed by the durations. */
export const TIMED_LOG = [
  `log_format timed '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" $request_time $upstream_response_time'`,
  'access_log access.log timed',
];

/** Starts nginx with one worker in front of the servers. `settings` are directives of its block `http`. */
export async function startNginx(lab: Lab, servers: readonly Server[], settings: readonly string[]): Promise<Server> {
  const port = await lab.freePort();
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((module) => `${module}_temp_path temporary`);
  const log = settings.some((setting) => setting.startsWith('access_log ')) ? [] : ['access_log off'];
  const configuration = `daemon off;
worker_processes 1;
pid nginx.pid;
events { worker_connections 1024; }
http {
  ${[...log, ...temporary, ...settings].join(';\n  ')};
  upstream api { ${servers.map((server) => `server ${HOST}:${server.port};`).join(' ')} }
  server {
    listen ${HOST}:${port};
    location / { proxy_pass http://api; }
  }
}
`;
  const args = ['-e', 'stderr', '-p', lab.folder, '-c', lab.write('nginx.conf', configuration)];
  return startServer(lab, port, { file: fileOf(NGINX, 'usr/sbin/nginx'), args, env: librariesOf(NGINX), stopSignal: 'SIGTERM' });
}
