// An HTTP service with a cache and a database. `/products/ID` reads the cache, and the database after a miss. `/orders` writes.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';

const { host, port, cache, database, clients, rows, read, write } = JSON.parse(process.argv[2]);
const require = createRequire(import.meta.url);
const redis = new (require(clients.redis).Redis)({ host, port: cache });
// The pool is so large that queries wait only in PgBouncer.
const pool = new (require(clients.postgres).Pool)({
  host,
  port: database,
  user: 'app',
  database: 'postgres',
  max: 400,
  idleTimeoutMillis: 0,
});
await Promise.all(Array.from({ length: 40 }, () => pool.query('select pg_sleep(0.05)')));

async function serve(url) {
  const [, resource, id] = url.split('/');
  if (resource === 'orders') {
    const row = 1 + Math.floor(Math.random() * rows);
    await pool.query(`update t set n = n + 1 from pg_sleep(${(write * (0.5 + Math.random())).toFixed(4)}) where id = ${row}`);
  } else if ((await redis.get(id)) === null)
    await pool.query(`select n from t, pg_sleep(${(-read * Math.log(1 - Math.random())).toFixed(4)}) where id = ${Number(id)}`);
}

const server = createServer(({ url }, response) => {
  serve(url).then(
    () => response.end('ok'),
    () => response.writeHead(500).end(),
  );
});
server.keepAliveTimeout = 120_000;
server.listen({ host, port, backlog: 4096 });
