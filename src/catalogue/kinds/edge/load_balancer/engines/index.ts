import { defineEngines } from '../../../define-engine.js';
import type { BalancerEngine } from '../engine.js';
import { alb } from './alb.js';
import { envoy } from './envoy.js';
import { generic } from './generic.js';
import { haproxy } from './haproxy.js';
import { nginx } from './nginx.js';
import { nlb } from './nlb.js';

export const engineOf = defineEngines<'load_balancer', BalancerEngine>({ generic, nginx, haproxy, envoy, alb, nlb });
