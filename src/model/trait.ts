/**
 * Facts about a kind that code outside of its folder needs. A kind of the standard library lists its own in the first line of its body:
 * `// @traits forwards, dns_alias`. Kinds that extend it have them too.
 */
export type Trait =
  /** Forwards requests and answers none itself. */
  | 'forwards'
  /** Is left out on a single machine: its callers call the next component directly. */
  | 'transparent'
  /** Can be the target of an alias record, whose queries are free. */
  | 'dns_alias'
  /** Has a primary, which takes all writes, and followers. */
  | 'has_followers'
  /** Has its own rule about redundancy, in place of `reliability/spof`. */
  | 'own_redundancy_rule'
  /** Has no transactions over several records. */
  | 'no_transactions'
  /** The editor offers the fault with this name for it. */
  | `fault_${'fail' | 'surge' | 'fill' | 'corrupt' | 'flush' | 'skew'}`
  /** The editor does not offer `deploy` for it: its replicas are no servers that restart one after the other. */
  | 'no_deploy';
