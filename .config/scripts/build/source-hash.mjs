#!/usr/bin/env node
// Prints a hash of everything that dist/ is built from. It is the cache key of the GitHub Action, and needs no installed package.
import { filesBelow, fingerprint } from '../fresh.mjs';

console.log(
  fingerprint(
    filesBelow([
      'src',
      'language',
      'media',
      'examples',
      '.config',
      'langium-config.json',
      'tsconfig.json',
      'package.json',
      'package-lock.json',
    ]),
  ),
);
