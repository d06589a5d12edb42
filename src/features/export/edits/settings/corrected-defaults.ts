import { behaviourEntry, type EarlierSetting } from '../../../../catalogue/aws-resources/kept-behaviour.js';
import { isWrittenUpTo, type PreviousExport, type Release } from '../../../../catalogue/plan-parts/previous-export.js';
import type { Tool } from '../../../../catalogue/aws-plan/tool.js';

/** The defaults of all versions up to a release that a new folder no longer gets. One without a tool was the default of both. */
const CORRECTED: readonly (readonly [upTo: Release, setting: EarlierSetting, value: string, tool?: Tool])[] = [
  ['0.3.0', 'default_by', 'flow_order'],
  ['0.3.0', 'cached_paths', 'all'],
  ['0.3.0', 'host', 'origin'],
  ['0.3.0', 'false_alarms', 'on'],
  ['0.3.0', 'sign_up', 'open', 'terraform'],
  ['0.4.0', 'service_ttl', 'default'],
  ['0.4.0', 'tasks', 'per_request'],
  ['0.5.0', 'unmatched', 'function'],
  ['0.5.0', 'payload_format', 'v2'],
  ['0.5.0', 'events', 'eventbridge'],
  ['0.5.0', 'tmp', 'disk'],
  ['0.5.0', 'sql_urls', 'bare'],
  ['0.5.0', 'preflights', 'off'],
  ['0.5.0', 'address', 'aws'],
];

/** Returns these defaults for each component of a folder that such a version wrote last. The plan lists again only those that it keeps. */
export function correctedDefaultsIn({ components, written }: PreviousExport, tool: Tool): string[] {
  const defaults = CORRECTED.filter(([upTo, , , only = tool]) => only === tool && isWrittenUpTo(upTo, written));
  return components.flatMap(({ key }) => defaults.map(([, setting, value]) => behaviourEntry(key, setting, value)));
}
