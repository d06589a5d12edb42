// Output of the project's scripts: one line per step with its duration, and the complete output of a failed program.
import { spawn } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { endTree, invocation, OWN_GROUP } from './processes.mjs';

/** Root folder of the checkout. */
export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');

export const seconds = (since) => `${((Date.now() - since) / 1000).toFixed(1)} s`;

export function say(text) {
  console.log(text);
}

/** An error that the user can fix. It is printed as a message without a stack trace. */
export class Stop extends Error {}

/** Runs a main function. A `Stop` ends the process with its message; other errors are bugs and show their stack trace. */
export async function main(run) {
  try {
    process.exitCode = (await run()) ?? 0;
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
    console.error(error.message);
    process.exitCode = 1;
  }
}

/**
 * Runs a program and collects its output; with `show`, also prints it. Never throws for a failed program: check `code`. A program that
 * exceeds `timeout` (milliseconds) is terminated with its child processes and has the exit code 124.
 */
export function run(command, args, { cwd = root, env = process.env, show = false, timeout = 0 } = {}) {
  return new Promise((resolve) => {
    const child = spawn(...invocation(command, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], ...(timeout > 0 && OWN_GROUP) }));
    let output = '';
    let hasTimedOut = false;
    const collect = (stream) => (text) => {
      output += text;
      if (show) stream.write(text);
    };
    child.stdout.setEncoding('utf8').on('data', collect(process.stdout));
    child.stderr.setEncoding('utf8').on('data', collect(process.stderr));
    const terminate = (signal) => endTree(child, signal);
    const timer =
      timeout > 0 &&
      setTimeout(() => {
        hasTimedOut = true;
        output += `\n${command} was stopped: it ran for more than ${String(timeout / 60_000)} minutes.\n`;
        terminate('SIGTERM');
        setTimeout(() => terminate('SIGKILL'), 5_000).unref();
      }, timeout);
    const terminateAtExit = () => terminate('SIGTERM');
    if (timeout > 0) process.once('exit', terminateAtExit);
    const finish = (code) => {
      clearTimeout(timer);
      process.removeListener('exit', terminateAtExit);
      resolve({ code: hasTimedOut ? 124 : code, output });
    };
    child.once('error', (error) => {
      output += `${command}: ${error.message}\n`;
      finish(127);
    });
    child.once('close', (code) => finish(code ?? 1));
  });
}

/** Runs a step that must succeed. Prints its description, and the complete output when it fails. */
export async function step(text, command, args, options) {
  say(`${text} …`);
  const since = Date.now();
  const { code, output } = await run(command, args, options);
  if (code !== 0) throw new Stop(`${output}\nFailed: ${[command, ...args].join(' ')} (exit code ${String(code)})`);
  say(`${text}: done in ${seconds(since)}`);
}
