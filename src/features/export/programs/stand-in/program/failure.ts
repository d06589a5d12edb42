/** A failure that the design explains, with its HTTP status. */
export class Failure extends Error {
  constructor(
    message: string,
    readonly status = 500,
  ) {
    super(message);
  }
}

export function statusOf(error: unknown): number {
  return error instanceof Failure ? error.status : 500;
}

const reported = new Map<string, number>();

/** Prints an unexpected error, at most once in ten seconds for each subject. */
export function report(subject: string, error: unknown): void {
  if (error instanceof Failure || Date.now() < (reported.get(subject) ?? 0)) return;
  reported.set(subject, Date.now() + 10_000);
  console.error(`${subject}: ${String(error instanceof AggregateError ? error.errors[0] : error)}`);
}

/** A handler of errors that only reports them. */
export function reporter(subject: string): (error: unknown) => void {
  return (error) => {
    report(subject, error);
  };
}
