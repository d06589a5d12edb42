// The causes of the consequences that block an export. They are plain data without positions, because a judgement is stored.
import type { Lack } from '../../../../catalogue/aws-plan/tracing/proof.js';
import type { ExpectationResult } from '../../../../catalogue/contracts/metrics/results.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { ProtectionName } from '../../protections/stated.js';

export type ConsequenceCause =
  /** `from` opens the connection. The arrows to `to` start at the `callers`, such as a name or a firewall between the two. */
  | {
      readonly type: 'call';
      readonly from: string;
      readonly to: string;
      readonly lack: Lack;
      readonly callers: readonly string[];
      readonly flows: readonly string[];
      /** The programs that could sign its URLs. */
      readonly signers: readonly string[];
    }
  | { readonly type: 'left out'; readonly component: string; readonly notes: readonly PlanNote[] }
  /** A copy that gets no data from its source. */
  | { readonly type: 'empty copy'; readonly component: string }
  /** The backups of `store` stay in its region. */
  | { readonly type: 'backup copy'; readonly component: string; readonly store: string }
  | { readonly type: 'protection'; readonly components: readonly string[]; readonly name: ProtectionName; readonly property: string }
  | { readonly type: 'warning'; readonly note: PlanNote }
  /** The expectation at `index` of a scenario, or of the design for null, does not hold as deployed. */
  | {
      readonly type: 'verdict';
      readonly scenario: string | null;
      readonly index: number;
      readonly deployed: Pick<
        ExpectationResult,
        'text' | 'metric' | 'subject' | 'passed' | 'value' | 'ci' | 'unit' | 'caveats' | 'ignored'
      >;
      readonly holdsAsDesigned: boolean;
      /** For a budget: the components without a price on AWS. */
      readonly unpriced?: readonly string[];
    }
  | { readonly type: 'lost requests'; readonly flow: string }
  | { readonly type: 'overload'; readonly component: string; readonly saturation: number }
  | { readonly type: 'manual promotion' | 'overlapping runs'; readonly component: string }
  /** In US dollars per month. `budget` is a round limit above the deployed bill. `undecided` is a written budget without a verdict. */
  | { readonly type: 'cost'; readonly added: number; readonly budget: number; readonly undecided?: string };
