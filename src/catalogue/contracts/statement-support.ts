import type { Architecture, CallMode, Component } from '../../model/index.js';
import type { KindName } from './generated/kinds.js';
import type { IgnoredValue } from './ignored-value.js';

/** The placements and arrows that a kind gives their plain meaning. The language accepts all others too, and they get a warning. */
export interface StatementSupport {
  /** The kinds whose machines a component can share, each with its condition. Every component can be in a place or in a composite. */
  readonly containers: Readonly<Partial<Record<KindName, (guest: Component, host: Component, architecture: Architecture) => boolean>>>;
  /** The arrows that can start at a component. Without `sync`, `->` means `~>`. */
  readonly arrows: readonly CallMode[];
  /** The written properties and operations that mean something else for this kind than their names say. */
  readonly otherMeanings?: (component: Component, architecture: Architecture) => readonly IgnoredValue[];
  /** The names of those properties and operations. Editors and repairs do not offer them. */
  readonly misleading?: readonly string[];
}
