/** A message to the stand-ins and imitations. */
export type Order = { readonly component: string } & (
  | { readonly do: 'slow'; readonly factor: number }
  | { readonly do: 'fail'; readonly share: number }
  /** The standby of a cache serves, with the entries of the killed process. */
  | { readonly do: 'warm'; readonly isOn: boolean }
  /** The first interval of a schedule begins. */
  | { readonly do: 'begin' }
  | { readonly do: 'run'; readonly stopsAfter: number | null }
);
