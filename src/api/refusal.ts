/** A request that does not fit its design. The message is for the user. Any other exception of a use case is a bug. */
export class Refusal extends Error {}

/** A picture beyond the limits of its format. */
export class TooLarge extends Refusal {}

/** A simulation without results. `run` is the name of its scenario or its design. */
export class NotSimulated extends Refusal {
  constructor(
    run: string,
    readonly reason: string,
  ) {
    super(`${run} could not be simulated: ${reason}`);
  }
}
