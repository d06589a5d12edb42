import { defineEngines } from '../../../define-engine.js';
import type { WebServerEngine } from '../engine.js';
import { generic } from './generic.js';
import { nginx } from './nginx.js';

export const engineOf = defineEngines<'web_server', WebServerEngine>({ generic, nginx });
