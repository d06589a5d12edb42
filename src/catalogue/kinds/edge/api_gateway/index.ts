import { apiGatewayOnAws } from './aws.js';
import { apiGateway } from './behaviour.js';
import { gatewayBill } from './bill.js';
import { apiGatewayRules } from './checks.js';
import { defineKind, none } from '../../define-kind.js';
import { ignoredApiGatewayProperties } from './ignored-properties.js';
import { GATEWAY_LIMITS } from './limits.js';
import { apiGatewaySupport } from './export-support.js';

export const apiGatewayKind = defineKind('api_gateway', {
  behaviour: apiGateway,
  ignoredProperties: ignoredApiGatewayProperties,
  rules: apiGatewayRules,
  limitRecords: GATEWAY_LIMITS,
  descriptive: ['managed', 'tls'],
  exportSupport: apiGatewaySupport,
  clouds: { aws: { plan: apiGatewayOnAws, bill: gatewayBill } },
  partition: none('stores no data'),
  container: none('is HAProxy, which src/features/export/targets/compose/haproxy.ts configures'),
});
