// `node --import` this file to run TypeScript sources. See hooks.mjs.
import { register } from 'node:module';

process.setSourceMapsEnabled(true);
register('./hooks.mjs', import.meta.url);
