import { behaviourEntry, type KeptSetting } from '../../../../catalogue/aws-resources/kept-behaviour.js';
import { hasUncorrectedDefaults, type PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { Tool } from '../stores.js';

/** The defaults of all versions up to 0.3.0 that a new folder no longer gets. One without a tool was the default of both. */
const CORRECTED: readonly (readonly [setting: KeptSetting, value: string, tool?: Tool])[] = [
  ['default_by', 'flow_order'],
  ['cached_paths', 'all'],
  ['host', 'origin'],
  ['false_alarms', 'on'],
  ['sign_up', 'open', 'terraform'],
];

/** Returns these defaults for each component of a folder that such a version wrote last. The plan lists again only those that it keeps. */
export function correctedDefaultsIn({ components, written }: PreviousExport, tool: Tool): string[] {
  if (!hasUncorrectedDefaults(written)) return [];
  const defaults = CORRECTED.filter(([, , only = tool]) => only === tool);
  return components.flatMap(({ key }) => defaults.map(([setting, value]) => behaviourEntry(key, setting, value)));
}
