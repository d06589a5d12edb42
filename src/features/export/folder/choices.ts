/** The options of an export that its folder remembers. An absent one has the value of the last export. */
export interface Choices {
  /** Runs the stand-in for each program without an `image`. Compose always does. */
  readonly standIns?: boolean | undefined;
  /** Divides the load and the machines by this factor. */
  readonly shrink?: number | undefined;
}

export const STAND_IN_TARGETS: readonly string[] = ['kubernetes', 'terraform', 'cdk'];
export const SHRINK_TARGETS: readonly string[] = ['compose', 'k6'];

export const SHRINK_RANGE = 'a factor from 1 to 1000000, such as 10';

export function isShrinkFactor(value: unknown): value is number {
  return typeof value === 'number' && value >= 1 && value <= 1_000_000;
}

/** The valid choices of an untrusted value, without the defaults. */
export function readChoices(value: unknown): Choices | undefined {
  const { standIns, shrink } = Object(value) as Record<string, unknown>;
  const choices = { ...(standIns === true && { standIns }), ...(isShrinkFactor(shrink) && shrink > 1 && { shrink }) };
  return Object.keys(choices).length > 0 ? choices : undefined;
}

/** The choices that apply to an export. */
export function choicesFor(target: string, given: Choices, remembered: Choices = {}): Choices | undefined {
  return readChoices({
    standIns: STAND_IN_TARGETS.includes(target) && (given.standIns ?? remembered.standIns),
    shrink: SHRINK_TARGETS.includes(target) && (given.shrink ?? remembered.shrink),
  });
}
