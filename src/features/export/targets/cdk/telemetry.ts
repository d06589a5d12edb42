import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import type { TelemetryStore } from '../../../../catalogue/aws-resources/telemetry.js';
import { collectorLines } from '../../programs/application/sidecars.js';
import { managedPath } from './callers.js';
import { choice, inline, method, object, path, sum, type Code } from './code.js';
import { camel } from '../../output/javascript.js';

export const settingOf = ({ origin }: TelemetryStore): string => `${camel(origin.key)}Endpoint`;
const urlOf = (store: TelemetryStore): Code => path(`config.${settingOf(store)}`);

/** The property `telemetry` of a service. */
export function telemetryProps(region: RegionPlan, { telemetry }: ServicePlan): Code | undefined {
  if (!telemetry) return undefined;
  const { name, logs, traces } = telemetry;
  const lines = collectorLines<Code>(region, telemetry, {
    join: sum,
    remoteWriteUrl: (workspace) => method(managedPath(workspace, region), 'link', 'REMOTE_WRITE_URL'),
    byUrl: (store, given, otherwise) => choice(urlOf(store), given(urlOf(store)), otherwise),
  });
  return object([
    [
      'logs',
      logs
        ? inline([
            ['label', name],
            ['retries', logs.retries],
            ['loki', logs.store ? urlOf(logs.store) : undefined],
          ])
        : undefined,
    ],
    ['hasTraces', traces !== null],
    ['collector', lines.length > 0 ? lines : undefined],
  ]);
}
