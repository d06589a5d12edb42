import type { ComponentChildren, JSX } from 'preact';

interface ButtonProps {
  /** `action` is a small button in the row below a heading. */
  readonly kind: 'button' | 'primary' | 'action' | 'link';
  readonly title?: string;
  readonly onPress: () => void;
  readonly children: ComponentChildren;
}

export function Button({ kind, title, onPress, children }: ButtonProps): JSX.Element {
  return (
    <button type="button" class={kind === 'primary' ? 'button primary' : kind} title={title} onClick={onPress}>
      {children}
    </button>
  );
}

/** Says that the design has changed since a run or a measurement, and offers to repeat it. */
export function Outdated({
  since,
  action,
  onPress,
}: {
  readonly since: string;
  readonly action: string;
  readonly onPress: () => void;
}): JSX.Element {
  return (
    <p class="outdated" role="status">
      The design has changed since this {since}.{' '}
      <Button kind="link" onPress={onPress}>
        {action}
      </Button>
    </p>
  );
}

interface ProgressProps {
  /** `Simulating shop`. */
  readonly label: string;
  /** Null when the amount of work is not known. */
  readonly ratio: number | null;
  readonly onStop: () => void;
}

export function Progress({ label, ratio, onStop }: ProgressProps): JSX.Element {
  return (
    <div class="progress" role="status">
      <span>{ratio === null ? `${label}…` : `${label}, ${Math.floor(ratio * 100)} %`}</span>
      <progress max={1} value={ratio ?? 1} aria-label={label} />
      <Button kind="button" onPress={onStop}>
        Stop
      </Button>
    </div>
  );
}
