/** A year of the Gregorian calendar. */
const YEAR = 365.2425 * 86400;

/**
 * The probability of data loss within a year, for data on `count` disks of which `tolerated` may fail at the same time. It follows from the mean time to
 * data loss of the birth-death process (Patterson, Gibson and Katz, "A Case for Redundant Arrays of Inexpensive Disks", 1988). Each failed disk is rebuilt in
 * `rebuild` seconds, in parallel. Failures are independent in the model. Real failures can affect a whole rack, which makes data loss more likely.
 *
 * @param annualFailureRate the probability that one disk fails within a year, 0 to 1
 */
export function annualLoss(count: number, tolerated: number, annualFailureRate: number, rebuild: number): number {
  if (annualFailureRate <= 0) return 0;
  if (annualFailureRate >= 1) return 1;
  const failureRate = -Math.log1p(-annualFailureRate) / YEAR;
  let step = 0;
  let timeToLoss = 0;
  for (let failed = 0; failed <= tolerated; failed++) {
    const rate = (count - failed) * failureRate;
    // Mean time until one more disk has failed, including rebuilds that finish before.
    step = (1 + (rebuild > 0 ? failed / rebuild : Infinity) * step) / rate;
    if (failed === 0) step = 1 / rate;
    timeToLoss += step;
  }
  return -Math.expm1(-YEAR / timeToLoss);
}
