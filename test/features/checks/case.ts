/** A design that violates a rule, and a correct one. When `repaired` is true, the first fix turns the one into the other. */
export type Case = readonly [code: string, about: string, wrong: string, right: string, repaired: boolean];

export const fixed = (code: string, about: string, wrong: string, right: string): Case => [code, about, wrong, right, true];
export const quiet = (code: string, about: string, wrong: string, right: string): Case => [code, about, wrong, right, false];

export const ENTRY = 'users u { rate: 1/s } ';
