// Connects the client of the official SDK to `spandrel mcp`.
import { Client, type Transport } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { InMemoryTransport } from '@modelcontextprotocol/server';
import { simulateJob } from '../../../src/api/simulate-in-process.js';
import type { ToolJob } from '../../../src/hosts/mcp/jobs.js';
import { runTool, type ToolHost } from '../../../src/hosts/mcp/run-tool.js';
import { createServer, type ToolPool } from '../../../src/hosts/mcp/server.js';
import type { Input, LineEdit, Output, ToolName } from '../../../src/hosts/mcp/schemas.js';
import { setWriteGuard } from '../../../src/platform/files/uninterrupted.js';
import { CLI } from '../../support/built.js';

export interface Session {
  readonly client: Client;
  /** Calls a tool. The SDK validates the answer against the output schema. */
  readonly call: <Name extends ToolName>(name: Name, input: Input<Name>) => Promise<Output<Name>>;
  /** The message of a call that the server refuses. */
  readonly refusal: (name: ToolName, input: Record<string, unknown>) => Promise<string>;
}

/** Starts the built program, with its threads. */
export function connect(cwd: string, options: ConstructorParameters<typeof Client>[1] = {}, env = process.env): Promise<Session> {
  // Without `env`, the SDK passes only a few variables, and the server would use the user's cache folder.
  return sessionOn(new StdioClientTransport({ command: process.execPath, args: [CLI, 'mcp'], cwd, env }), options);
}

/** Runs the server and its tools in this thread, where their code is loaded and optimised already. */
export async function connectInProcess(folder: string): Promise<Session> {
  const host = {
    manual: new URL('../../../docs/', import.meta.url),
    simulate: async (job) => simulateJob(job, () => undefined),
  } as ToolHost;
  const run = async (job: ToolJob) => {
    try {
      return { type: 'done', result: structuredClone(await runTool(job, host)) };
    } finally {
      setWriteGuard(undefined);
    }
  };
  const [near, far] = InMemoryTransport.createLinkedPair();
  await createServer({ run } as unknown as ToolPool, [folder]).connect(far);
  return sessionOn(near);
}

async function sessionOn(transport: Transport, options: ConstructorParameters<typeof Client>[1] = {}): Promise<Session> {
  const client = new Client({ name: 'test', version: '1.0.0' }, options);
  await client.connect(transport, PATIENT);
  // The client learns the output schemas from the list.
  await client.listTools(undefined, PATIENT);
  const textOf = ({ content: [first] }: Awaited<ReturnType<Client['callTool']>>): string => (first?.type === 'text' ? first.text : '');
  return {
    client,
    call: async <Name extends ToolName>(name: Name, input: Input<Name>) => {
      const result = await client.callTool({ name, arguments: input }, PATIENT);
      if (result.isError === true) throw new Error(textOf(result));
      return result.structuredContent as Output<Name>;
    },
    refusal: async (name, input) => {
      const result = await client.callTool({ name, arguments: input }, PATIENT);
      if (result.isError !== true) throw new Error(`${name} was not refused: ${textOf(result)}`);
      return textOf(result);
    },
  };
}

/** A busy machine needs longer than the default of the SDK. */
export const PATIENT = { timeout: 600_000 };

/** Applies edits as their description in the schema says. */
export function applied(text: string, edits: readonly LineEdit[]): string {
  return edits.reduce((current, edit) => {
    const start = current
      .split('\n')
      .slice(0, edit.line - 1)
      .reduce((length, line) => length + line.length + 1, 0);
    const at = current.indexOf(edit.old, start);
    if (at < 0) throw new Error(`line ${edit.line} has no ${edit.old}`);
    return current.slice(0, at) + edit.new + current.slice(at + edit.old.length);
  }, text);
}
