// The health check of the container.
import { get } from 'node:http';

get(`http://127.0.0.1:${process.env.PORT ?? 8080}/healthz`, ({ statusCode }) => process.exit(Number(statusCode !== 200))).on('error', () =>
  process.exit(1),
);
