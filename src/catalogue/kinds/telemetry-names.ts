/** Engines that have another name in `db.system.name` or `messaging.system` of OpenTelemetry's semantic conventions. */
export const TELEMETRY_NAMES: ReadonlyMap<string, string> = new Map([
  ['postgres', 'postgresql'],
  ['sqlserver', 'microsoft.sql_server'],
  ['dynamodb', 'aws.dynamodb'],
  ['sqs', 'aws_sqs'],
]);
