#!/usr/bin/env node
// Runs a command with environment variables, for npm scripts: the shell of Windows does not know `NAME=value command`.
import { spawnSync } from 'node:child_process';
import { invocation } from './processes.mjs';

const words = process.argv.slice(2);
const [command, ...args] = words.splice(words.findIndex((word) => !word.includes('=')));
const env = { ...process.env, ...Object.fromEntries(words.map((word) => word.split('='))) };
process.exitCode = spawnSync(...invocation(command, args, { env, stdio: 'inherit' })).status ?? 1;
