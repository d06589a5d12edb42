/** The worst result of a difference between a design and its deployment. */
export type Harm = 'exposure' | 'data' | 'outage' | 'cost';

export interface PlanNote {
  readonly component: string;
  readonly message: string;
  /**
   * Set if the user must know it before the export is written: a store keeps a setting of an earlier export, a deployment needs an action, or the
   * export cannot carry a flow. `unjudged` is code of the user in place of exported code. A `step` is an action without which no flow passes the component.
   * `inherited` is a harmful default of an earlier version, which the folder keeps.
   */
  readonly warning?: 'kept' | 'action' | 'step' | 'broken' | 'unjudged' | 'inherited';
  /** Ranks a warning. Without it, a warning ranks as an outage. */
  readonly harm?: Harm;
  /** Set for the settings that an upgrade changes. The README lists them. */
  readonly isUpgrade?: true;
}
