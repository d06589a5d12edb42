import { streamReadersOf, type StreamReader } from '../../../../catalogue/aws-plan/stream-leases.js';
import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { variableName } from '../../programs/application/contract.js';
import { object, ref, template, type Expression } from './syntax/hcl.js';
import { statement } from './policy.js';

const ACTIONS = ['CreateTable', 'DeleteItem', 'DescribeTable', 'GetItem', 'PutItem', 'Query', 'Scan', 'UpdateItem', 'UpdateTable'];
const TABLES = ['', '/index/*', '-CoordinatorState', '-WorkerMetricStats'];

const nameOf = ({ nameEnd }: StreamReader): Expression => template(ref('local.name'), nameEnd);

export function leaseVariables(region: RegionPlan, service: ServicePlan): { name: string; value: Expression }[] {
  return streamReadersOf(region, service).map((reader) => ({
    name: variableName(reader.stream.origin.variablePrefix, 'application'),
    value: nameOf(reader),
  }));
}

/** Lets the Kinesis Client Library keep its tables, publish its metrics, and subscribe to shards. */
export function leaseGrants(region: RegionPlan, service: ServicePlan): Expression[] {
  const readers = streamReadersOf(region, service);
  if (readers.length === 0) return [];
  const arn = (of: string, ...path: readonly (string | Expression)[]): Expression =>
    template(`arn:aws:${of}:${region.code}:`, ref('data.aws_caller_identity.current.account_id'), ...path);
  const tables = readers.flatMap((reader) => TABLES.map((end) => arn('dynamodb', ':table/', nameOf(reader), end)));
  const consumers = readers
    .filter(({ stream }) => stream.enhancedFanOut)
    .map((reader) => arn('kinesis', ':stream/*/consumer/', nameOf(reader), '*'));
  const condition = object([['StringEquals', object([['cloudwatch:namespace', readers.map(nameOf)]])]]);
  return [
    statement(
      ACTIONS.map((action) => `dynamodb:${action}`),
      tables,
    ),
    statement(['cloudwatch:PutMetricData'], ['*'], { condition }),
    ...(consumers.length > 0 ? [statement(['kinesis:DescribeStreamConsumer', 'kinesis:SubscribeToShard'], consumers)] : []),
  ];
}
