// Finds the few facts that only the files of an old folder have.
import type { PreviousComponent } from '../../../catalogue/plan-parts/previous-export.js';
import { README, type ExportFile } from '../output/files.js';
import { pascal } from '../output/javascript.js';
import type { OldFolder } from './old-folder.js';

/** The README's description of the resources of a component, such as "db.m7g.large with 100 GiB, 1 read replica". All releases wrote that table. */
export function findDescription({ texts }: OldFolder, { id, kind }: PreviousComponent): string | undefined {
  const lines = texts.get(README)?.split('\n') ?? [];
  return lines.find((line) => line.replaceAll(/ +/g, ' ').startsWith(`| \`${id}\` | \`${kind}\` |`));
}

/** The Terraform blocks or the constructs of a component in a folder of 0.2 or earlier. */
export function findDeclarations({ texts }: OldFolder, { key, labels }: PreviousComponent): ExportFile[] {
  const block = new RegExp(String.raw`^(?:resource "\w+"|module) "${labels.at(-1) ?? key}" \{$[^]*?^\}`, 'gm');
  const construct = new RegExp(String.raw`new \w+\(this, '${pascal(key)}', [^]*?\);$`, 'gm');
  return [...texts].flatMap(([path, code]) => (code.match(path.endsWith('.tf') ? block : construct) ?? []).map((text) => ({ path, text })));
}

/** True for a single run of 0.4.0, which was a schedule with a time in the far future. */
export function hadSingleRun(old: OldFolder, component: PreviousComponent): boolean {
  const isListed = old.kept.behaviour?.includes(`${component.key}.start=at`) ?? false;
  return isListed || (old.isUpTo('0.4.0') && /\bat\(\d/.test(findDescription(old, component) ?? ''));
}
