export type Pattern = string | RegExp;

export const ANY = /^/;

/**
 * The differences of a type at a path. The empty path stands for a resource without a counterpart. With values for both tools, a resource
 * must have both, and the groups of the two patterns must capture the same texts.
 */
export type Case = readonly [
  type: Pattern,
  path: Pattern,
  values: { readonly terraform?: Pattern; readonly cdk?: Pattern },
  resource?: Pattern,
];

export interface Reason {
  readonly why: string;
  readonly cases: readonly Case[];
}
