/**
 * A gRPC server for unary calls without compression. Terraform makes thousands of calls for a module, and the interceptors and streams of
 * `@grpc/grpc-js` take more time than the answers.
 */
import { createServer, type Http2Session, type ServerHttp2Stream } from 'node:http2';
import type { ServiceDefinition } from '@grpc/proto-loader';

const STATUS = { ok: 0, unimplemented: 12, internal: 13 } as const;
const HEADERS = { ':status': 200, 'content-type': 'application/grpc' };
/** Bytes before each message: one for the compression, and four for its length. */
const PREFIX = 5;

/** Serves the methods of a service at a Unix socket. Returns a function that stops the server. */
export async function serveUnary(
  socket: string,
  service: ServiceDefinition,
  methods: Readonly<Record<string, (request: never) => object>>,
): Promise<() => Promise<void>> {
  const answers = new Map<string | undefined, (request: Buffer) => Buffer>();
  for (const [name, { path, requestDeserialize, responseSerialize }] of Object.entries(service)) {
    const method = methods[name];
    if (method) answers.set(path, (request) => responseSerialize(method(requestDeserialize(request) as never)));
  }
  // The default of 10 MB is too little for the schemas of parallel calls.
  const server = createServer({ maxSessionMemory: 1024 });
  const sessions = new Set<Http2Session>();
  server.on('session', (session) => {
    sessions.add(session);
    session.once('close', () => sessions.delete(session));
  });
  server.on('stream', (stream, headers) => {
    // Terraform ends without closing its streams. It reports every other failure of a call itself.
    stream.on('error', () => undefined);
    const answer = answers.get(headers[':path']);
    if (answer) serve(stream, answer);
    else fail(stream, STATUS.unimplemented, `${String(headers[':path'])} is not implemented`);
  });
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(socket, resolve));
  return async () => {
    for (const session of sessions) session.destroy();
    await new Promise((resolve) => server.close(resolve));
  };
}

function serve(stream: ServerHttp2Stream, answer: (request: Buffer) => Buffer): void {
  const parts: Buffer[] = [];
  stream.on('data', (part: Buffer) => parts.push(part));
  stream.on('end', () => {
    if (stream.closed || stream.destroyed) return;
    let message: Buffer;
    try {
      message = answer(Buffer.concat(parts).subarray(PREFIX));
    } catch (error) {
      fail(stream, STATUS.internal, String(error));
      return;
    }
    const prefix = Buffer.alloc(PREFIX);
    prefix.writeUInt32BE(message.length, 1);
    stream.respond(HEADERS, { waitForTrailers: true, sendDate: false });
    stream.once('wantTrailers', () => {
      stream.sendTrailers({ 'grpc-status': STATUS.ok });
    });
    stream.end(Buffer.concat([prefix, message]));
  });
}

function fail(stream: ServerHttp2Stream, status: number, message: string): void {
  stream.respond({ ...HEADERS, 'grpc-status': status, 'grpc-message': encodeURIComponent(message) }, { endStream: true });
}
