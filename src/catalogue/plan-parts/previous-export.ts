import type { ExportedStore } from './exported-stores.js';

/**
 * The names of an export, stored in its manifest. The next export uses them again, because AWS would replace renamed resources, and their data would
 * be lost.
 */
export interface PreviousExport {
  /** The prefix of resource names. It stays the same when the architecture is renamed. Null before the first export. */
  readonly project: string | null;
  /** The environment in resource names. It stays the same when the environment is renamed. Absent for the base design. */
  readonly environment?: string;
  /** The system that the folder has. Absent for the whole design. */
  readonly system?: string;
  /** Keys of the components that exist already, or that are outside that system. */
  readonly unbuilt?: readonly string[];
  /** Key of the home region, whose resource names do not contain the region; null when it was removed. */
  readonly home: string | null;
  readonly components: readonly PreviousComponent[];
  /** The resources with data. */
  readonly stores?: readonly ExportedStore[];
  /** For each export that changed stores, their states before it. The oldest is first. */
  readonly history?: readonly (readonly EarlierState[])[];
  /** Settings of resources without data that are hard to change, as `KEY=VALUE`. */
  readonly fixed?: readonly string[];
  /** The current and earlier event sources in the CDK, as `FUNCTION=SOURCE`. */
  readonly sources?: readonly string[];
  /** Terraform addresses of resources and module calls that must not be destroyed when they leave the design. */
  readonly retained?: readonly string[];
  /** The current and earlier regions of the components in Terraform, as `KEY@REGION`. */
  readonly places?: readonly string[];
  /** The current and earlier aliases of the Terraform provider, as `ALIAS@REGION`. */
  readonly providers?: readonly string[];
  /** The regions and functions with a VPC, as `KEY=vpc`. */
  readonly networks?: readonly string[];
  /** The roles, settings and earlier addresses of a Terraform folder with a module call for each component. Each entry is a kind with its words. */
  readonly calls?: readonly string[];
  /** In the CDK: the user's constructs with which each store counts as deployed, as `KEY=SOURCES.MAJORS`. */
  readonly constructs?: readonly string[];
  /** Set if the folder creates no VPC. */
  readonly hasGivenVpc?: true;
  /** The types in place of default machine types, as `KEY@REGION:SERVICE:DEFAULT=TYPE`. */
  readonly types?: readonly string[];
  /** The generated variables of each program on AWS, as `KEY=NAME,NAME`. */
  readonly variables?: readonly string[];
  /** The Kubernetes namespace. It stays the same when the architecture is renamed. */
  readonly namespace?: string;
  /** The regions with a Kubernetes cluster. */
  readonly clusters?: readonly string[];
  /** The Kubernetes objects, or the Compose volume, of each loss that the user has not accepted. The oldest is first. */
  readonly lost?: readonly string[];
  /** In Kubernetes and Compose: the hosts that can have messages of other queues, as `QUEUE=HOST`. */
  readonly hosts?: readonly string[];
  /** The sensitive settings that the export builds, as `KEY.SETTING=VALUE`. */
  readonly sensitive?: readonly string[];
  /** The missing protections that the user has accepted, as `KEY.PROTECTION`. */
  readonly accepted?: readonly string[];
  /** The notes of the folder's migration, as `COMPONENT: MESSAGE`. The README has them until the owner deletes this list. */
  readonly steps?: readonly string[];
}

/** The stores of a key before an export changed them. */
export interface EarlierState {
  readonly key: string;
  readonly stores: readonly ExportedStore[];
  /** For a region: the zones that it had to keep. */
  readonly zones?: number;
  /** True if later exports lose its data, and the user has not accepted that. */
  readonly openLoss?: boolean;
}

export interface PreviousComponent {
  readonly id: string;
  /** Its ID in the first export, if it was renamed. */
  readonly firstId?: string;
  readonly kind: string;
  /** The key of the component, from which names on AWS and in code are made. It stays the same when the component is renamed. */
  readonly key: string;
  /** The labels of its Terraform addresses, oldest first. The last one is current. */
  readonly labels: readonly string[];
  /** A hash of its properties. It identifies a renamed component. */
  readonly print: string;
  /** For a region: the second number of its CIDR block, `10.N.0.0/16`. */
  readonly network?: number;
  /** For a region with stores in its subnets: the number of its zones. */
  readonly zones?: number;
  /** True if it has its own stack in the CDK. */
  readonly apart?: boolean;
  /** The number of the CDK stacks with its data and its security group, if it is not the first. */
  readonly part?: number;
}

export const NO_PREVIOUS_EXPORT: PreviousExport = { project: null, home: null, components: [] };
