// The runtimes of servers and consumers, with their documented defaults. Completion and the import write them as plain properties.

export interface Runtime {
  readonly title: string;
  readonly kind: 'app_server' | 'worker';
  /** The words that complete to a component with its defaults. */
  readonly words: readonly string[];
  /** Its program, if the names of its options, variables and files begin with that word. */
  readonly runner?: string;
  /** The other programs that start it. */
  readonly commands?: readonly string[];
  /** The processes of a replica. Absent when they depend on the machine or are not known. */
  readonly workers?: number;
  /** The threads of each process, if it has several. `cores` stands for one on each CPU. */
  readonly threads?: number | 'cores';
  readonly hasEventLoop?: true;
}

export const RUNTIMES: readonly Runtime[] = [
  // `workers: 0` of Puma is one process. `max_threads` is that on MRI (lib/puma/configuration.rb).
  { title: 'Puma', kind: 'app_server', words: ['puma'], runner: 'puma', workers: 1, threads: 5 },
  // `worker_processes` (lib/unicorn/configurator.rb).
  { title: 'Unicorn', kind: 'app_server', words: ['unicorn'], runner: 'unicorn', workers: 1 },
  // `workers`, of the class `sync` (gunicorn/config.py).
  { title: 'gunicorn', kind: 'app_server', words: ['gunicorn'], runner: 'gunicorn', workers: 1 },
  // One process with one thread (its quickstart for Python).
  { title: 'uWSGI', kind: 'app_server', words: ['uwsgi'], runner: 'uwsgi', workers: 1 },
  // `threads` of `waitress.serve`. It does not fork.
  { title: 'Waitress', kind: 'app_server', words: ['waitress'], runner: 'waitress', workers: 1, threads: 4 },
  // `--workers` of each of these three.
  { title: 'Uvicorn', kind: 'app_server', words: ['uvicorn'], runner: 'uvicorn', workers: 1, hasEventLoop: true },
  { title: 'Hypercorn', kind: 'app_server', words: ['hypercorn'], runner: 'hypercorn', workers: 1, hasEventLoop: true },
  { title: 'Granian', kind: 'app_server', words: ['granian'], runner: 'granian', workers: 1, hasEventLoop: true },
  // `pm.max_children` in the supplied www.conf.
  { title: 'PHP-FPM', kind: 'app_server', words: ['php_fpm', 'fpm'], commands: ['php-fpm'], workers: 5 },
  // `maxThreads` of the HTTP connector.
  { title: 'Tomcat', kind: 'app_server', words: ['tomcat'], commands: ['catalina.sh'], threads: 200 },
  // One thread runs the JavaScript of a process (documentation of the module `cluster`).
  { title: 'Node.js', kind: 'app_server', words: ['nodejs'], commands: ['node', 'npm', 'pnpm', 'yarn'], workers: 1, hasEventLoop: true },
  // Its option `-i` or its own file sets the number of processes.
  { title: 'PM2', kind: 'app_server', words: [], commands: ['pm2', 'pm2-runtime'], hasEventLoop: true },
  // GOMAXPROCS defaults to the CPUs that the process may use (runtime/debug.go).
  { title: 'Go', kind: 'app_server', words: ['go', 'golang'], threads: 'cores', hasEventLoop: true },
  // `concurrency` (its wiki, "Advanced Options").
  { title: 'Sidekiq', kind: 'worker', words: ['sidekiq'], runner: 'sidekiq', workers: 1, threads: 5 },
  // Like Sidekiq, these two run their jobs in the threads of one process.
  { title: 'Shoryuken', kind: 'worker', words: [], runner: 'shoryuken', workers: 1 },
  { title: 'GoodJob', kind: 'worker', words: [], runner: 'good_job', workers: 1 },
  // These two start a process for each CPU of the machine.
  { title: 'Celery', kind: 'worker', words: [], runner: 'celery' },
  { title: 'Dramatiq', kind: 'worker', words: [], runner: 'dramatiq' },
];
