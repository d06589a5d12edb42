import type { Change } from './finding.js';
import type { Pin, PinDirection } from './pins.js';

/** A change of the design that is made in the diagram. The language turns it into a text edit. */
export type DesignEdit =
  /** Adds a component of a kind, in a place. The text follows the component `after`. */
  | { readonly edit: 'add'; readonly kind: string; readonly place: string | null; readonly after: string | null }
  /** Adds an arrow as a step of a flow. When `flow` is null it is a connection, which is structure only. */
  | {
      readonly edit: 'connect';
      readonly from: string;
      readonly to: string;
      readonly mode: 'sync' | 'async';
      readonly flow: string | null;
    }
  /** Deletes the component and everything that mentions it. */
  | { readonly edit: 'delete'; readonly component: string }
  | { readonly edit: 'title'; readonly component: string; readonly title: string }
  /** Pins cards in a view. Without a view, the pins go to the view that arranges the level; a new one gets the `direction`. */
  | {
      readonly edit: 'pin';
      readonly view: string | null;
      readonly level: string;
      readonly direction: PinDirection | null;
      readonly pins: readonly Pin[];
    }
  /** Removes the pin of a card, or all pins for null. */
  | { readonly edit: 'unpin'; readonly view: string | null; readonly level: string; readonly card: string | null }
  /** Makes the changes of a fix that was computed for the present text. */
  | { readonly edit: 'fix'; readonly changes: readonly Change[] }
  /** Sets a property from text. An empty text removes the property. */
  | { readonly edit: 'set'; readonly component: string; readonly property: string; readonly value: string };
