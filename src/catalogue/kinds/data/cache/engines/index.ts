import { defineEngines } from '../../../define-engine.js';
import type { CacheEngine } from '../engine.js';
import { memcached } from './memcached.js';
import { redis } from './redis.js';

export const engineOf = defineEngines<'cache', CacheEngine>({ redis, memcached });
