// A folder with a manifest of version 1, which all releases up to 0.6.0 wrote.
import * as v from 'valibot';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Architecture } from '../../../model/index.js';
import { listOf } from '../folder/manifest-schema.js';
import { keptIn, pathsIn, requireValid, textsIn } from '../folder/manifest.js';

const PAIRS = v.exactOptional(listOf(/^\w+=\w+$/));

/** The fields that only version 1 has. An absent list tells the age of a folder, and implies all entries that its release built. */
const OldLists = v.object({
  /** The version of Spandrel and a hash, from 0.3.0 on. A later release copied the older entries under its own stamp. */
  written: v.exactOptional(v.string()),
  /** `KEY.SETTING=VALUE`, from 0.3.0 on. */
  behaviour: v.exactOptional(listOf(/^\w+\.\w+=[\w.,-]+$/)),
  /** `KEY=TERM` for the programs, from 0.3.0 on. */
  contract: PAIRS,
  /** `KEY=EXTRA`, from 0.2.0 on. */
  extras: PAIRS,
  /** `KEY=SIZE`, after 0.2.0. */
  sizes: PAIRS,
  /** The places of the callers of local Terraform modules, as `service:KEY=api,module.api`. */
  modules: v.exactOptional(listOf(/^\w+:\w+(?:[=,](?:module\.)?[a-z]\w*)+$/)),
  /** The settings that earlier upgrades changed, as sentences. */
  changes: v.exactOptional(v.array(v.string())),
});

/** The stamps of all versions up to a release. */
const STAMPS_UP_TO = { '0.3.0': /^0\.(?:[12]\.\d+|3\.0) /, '0.4.0': /^0\.(?:[1-3]\.\d+|4\.0) /, '0.5.0': /^0\.(?:[1-4]\.\d+|5\.0) / };

export type Release = keyof typeof STAMPS_UP_TO;

export interface OldFolder {
  readonly kept: PreviousExport &
    Readonly<Partial<Record<'behaviour' | 'contract' | 'extras' | 'sizes' | 'modules', readonly string[]>>> & { readonly written?: string };
  readonly paths: readonly string[];
  /** The exported texts. Where the manifest has none, as in 0.1, the text of the folder stands in, with the edits of its owner. */
  readonly texts: ReadonlyMap<string, string>;
  /** True if a version up to this release wrote the folder last. */
  readonly isUpTo: (release: Release) => boolean;
}

export function readOldFolder(manifest: string | null): OldFolder {
  const stored = keptIn(manifest);
  const { kept: lists } = requireValid(v.object({ kept: OldLists }), { kept: stored });
  return {
    kept: { ...stored, ...lists },
    paths: pathsIn(manifest),
    texts: textsIn(manifest),
    isUpTo: (release) => lists.written === undefined || STAMPS_UP_TO[release].test(lists.written),
  };
}

export function withoutOldLists(kept: PreviousExport): PreviousExport {
  return Object.fromEntries(Object.entries(kept).filter(([name]) => !Object.hasOwn(OldLists.entries, name))) as unknown as PreviousExport;
}

/** True if the kind of a listed component extends one of some standard kinds. */
export function hasKind(design: Architecture, kind: string, ...standard: readonly string[]): boolean {
  return design.catalogue.kinds.some(({ name, lineage }) => name === kind && lineage.some((each) => standard.includes(each)));
}
