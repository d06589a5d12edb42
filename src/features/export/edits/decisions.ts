import type { Choices } from '../folder/choices.js';
import type { CdkSettings } from '../../../model/cdk-settings.js';
import type { TerraformSettings } from '../../../model/terraform-settings.js';

/** Statements of the user about the deployment. */
export interface Decisions extends Choices {
  /** Components whose last exports were never deployed. Those exports then cause no kept setting, manual step or loss of data. */
  readonly notDeployed?: readonly string[] | undefined;
  /** These components may lose their data. */
  readonly acceptLoss?: readonly string[] | undefined;
  /** These components may lack the protections that they lack now. The manifest remembers each one. */
  readonly acceptMissing?: readonly string[] | undefined;
  /** These components may get the sensitive settings of this export. */
  readonly acceptChange?: readonly string[] | undefined;
  readonly cdk?: CdkSettings | undefined;
  /** The settings of the configuration file. */
  readonly terraform?: TerraformSettings | undefined;
}
