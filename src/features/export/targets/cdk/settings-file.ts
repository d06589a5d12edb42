import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import { endpointPattern, telemetryStoresOf } from '../../programs/application/sidecars.js';
import type { ExportFile } from '../../output/files.js';
import { call, inline, object } from './code.js';
import { printCode } from './print.js';
import { inputsOf, prefixLength } from './project.js';
import { settingOf } from './telemetry.js';
import { textSettingsOf } from './text-settings.js';

/** `lib/config.ts`, which names the settings of a design. The construct `Settings` reads them. */
export function settingsFile(plan: Plan): ExportFile {
  const { images, programs, health, domains, zones, certificates, cidrs } = inputsOf(plan);
  const project = inline([
    ['name', plan.project],
    ['shortName', plan.short],
    ['prefixLength', prefixLength(plan)],
    ['environment', plan.environment],
    ['regions', cidrs.map(([name]) => name)],
  ]);
  const groups = {
    images,
    programs,
    healthCommands: health,
    domains: domains.map(([name]) => name),
    hostedZones: zones,
    certificates,
  };
  const texts = [...textSettingsOf(plan)].map(([group, all]) => {
    const keys = all.map(({ key }) => key);
    return [group, call('settings.texts', group, keys, all[0]?.pattern ?? '')] as const;
  });
  const settings = object([
    { spread: call('settings.common', project) },
    ...Object.entries(groups).map(([group, names]) => [group, names.length > 0 ? call(`settings.${group}`, names) : undefined] as const),
    ...texts,
    ...telemetryStoresOf(plan).map(
      (store) => [settingOf(store), call('settings.optional', settingOf(store), endpointPattern(store))] as const,
    ),
    ['monthlyBudget', plan.budget ? call('settings.number', 'monthlyBudget', plan.budget.dollars) : undefined],
  ]);
  const text = `import type { Construct } from 'constructs';
import { Settings } from './constructs/settings';

/** Settings of a deployment, from the context in cdk.json or on the command line. */
export function readConfig(scope: Construct) {
  const settings = new Settings(scope);
  return ${printCode(settings, 1, '  return '.length, 1)};
}

export type Config = ReturnType<typeof readConfig>;
`;
  return { path: 'lib/config.ts', text };
}
