// Records what an old folder built without a record, so that the ordinary rules ask for consent before it changes.
import { DEFAULT_REGION } from '../../../catalogue/providers/aws/regions.js';
import { regionOf, resolveRegion } from '../../../catalogue/contracts/primitives/network-distance.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { PreviousComponent } from '../../../catalogue/plan-parts/previous-export.js';
import { isKind, type Architecture, type Component } from '../../../model/index.js';
import type { MigratePart } from './contract.js';
import { hasKind, type OldFolder } from './old-folder.js';
import { hadSingleRun } from './old-texts.js';

export const migrateRecords: MigratePart = (old, kept, { design }) => {
  const { components, home, fixed = [], sensitive = [] } = kept;
  const keys = components.map(({ key }) => key);
  // Up to 0.2.0, everything ran in a VPC.
  const networks = kept.networks ?? [...new Set([...keys, home ?? []].flat())].map((key) => `${key}=vpc`);
  // Services used HTTP in Service Connect until the manifest listed their protocols.
  const protocols = fixed.some((entry) => entry.includes('=connect_')) ? [] : keys.map((key) => `${key}=connect_http`);
  return {
    kept: {
      ...kept,
      networks: networks.filter((entry) => entry.endsWith('=vpc')),
      fixed: [...fixed, ...protocols],
      // The first record of a setting counts.
      sensitive: [...sensitive, ...components.flatMap((each) => listSettings(old, each, design).map((entry) => `${each.key}.${entry}`))],
    },
  };
};

/** The sensitive settings that releases up to 0.6.0 built, as `SETTING=VALUE`. A record of a setting that the component lacks has no effect. */
function listSettings(old: OldFolder, previous: PreviousComponent, design: Architecture): string[] {
  const component = componentAt(design, previous.id);
  const place = old.kept.places?.find((entry) => entry.startsWith(`${previous.key}@`))?.split('@')[1];
  const region = place ?? (component && findDefaultedRegion(component, design));
  const streams = old.kept.components.filter(({ kind }) => hasKind(design, kind, 'message_queue'));
  return [
    ...(region ? [`region=${region}`] : []),
    ...(component && isKind(component, 'object_storage') && component.properties.snapshots ? [] : ['old_versions=30']),
    ...(hasKind(design, previous.kind, 'function') ? streams.map(({ key }) => `start_${key}=LATEST`) : []),
    ...(hadSingleRun(old, previous) ? ['runs=once'] : []),
  ];
}

/** Releases built the default in place of a region whose title or name was no code. */
function findDefaultedRegion(component: Component, design: Architecture): string | undefined {
  const region = regionOf(design, component);
  const resolution = region && resolveRegion(region);
  return resolution?.is === 'resolved' && !resolution.isLiteral ? DEFAULT_REGION : undefined;
}
