// The statuses with which a request of a load counts as answered, in a rehearsal and in the test for k6.

/** 304 is the answer to a conditional request. Any other redirect can lead to a login, so it must be declared. */
export const USUAL_STATUSES: readonly { readonly min: number; readonly max: number }[] = [
  { min: 200, max: 299 },
  { min: 304, max: 304 },
];

export function isAnsweredStatus(status: number, declared: number | null): boolean {
  return declared === null ? USUAL_STATUSES.some(({ min, max }) => min <= status && status <= max) : status === declared;
}
