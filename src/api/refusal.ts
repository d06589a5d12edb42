/** A request that does not fit its design. The message is for the user. Any other exception of a use case is a bug. */
export class Refusal extends Error {}

/** A picture beyond the limits of its format. */
export class TooLarge extends Refusal {}
