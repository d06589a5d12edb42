/** The facts of a target that the stand-ins depend on. */
export interface StandInTarget {
  /** Selects the clients: for the software of the containers, or for the services of AWS. Kubernetes has managed stores outside the cluster. */
  readonly platform: 'containers' | 'kubernetes' | 'aws';
  /** The start of the variables for a component, in any case. Undefined when the target does not run it. */
  readonly prefixOf: (id: string) => string | undefined;
}
