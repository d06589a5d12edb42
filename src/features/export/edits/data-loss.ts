/** Data that the deployment of an export would destroy, or leave behind. */
export interface DataLoss {
  readonly component: string;
  /** The lost data, and the reason. */
  readonly message: string;
  /** The protection against the deletion. */
  readonly protection: string;
  /** The steps that keep the data. */
  readonly migration: string;
}
