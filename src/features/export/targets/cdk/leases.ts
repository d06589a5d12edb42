import { streamReadersOf, type StreamReader } from '../../../../catalogue/aws-plan/stream-leases.js';
import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { variableName } from '../../programs/application/contract.js';
import { call, object, path, perform, sum, type Code, type Statement } from './code.js';
import { camel } from '../../output/javascript.js';

const nameOf = ({ nameEnd }: StreamReader): Code => sum(path('config.namePrefix'), '-', path('config.environment'), nameEnd);

export function leaseVariables(region: RegionPlan, service: ServicePlan): [string, Code][] {
  return streamReadersOf(region, service).map((reader) => [
    variableName(reader.stream.origin.variablePrefix, 'application'),
    nameOf(reader),
  ]);
}

export function leaseStatements(region: RegionPlan, service: ServicePlan): Statement[] {
  return streamReadersOf(region, service).map((reader) => {
    const props = object([
      ['application', nameOf(reader)],
      ['enhancedFanOut', reader.stream.enhancedFanOut],
    ]);
    return perform(call('allowLeases', path(`${camel(service.origin.key)}Service.taskRole`), props));
  });
}
