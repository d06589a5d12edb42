// A search that yields its questions can get the answers in its own thread, or from a scheduler.

export function answered<Question, Result, Answer>(
  steps: Generator<Question, Result, Answer>,
  answer: (question: Question) => Answer,
): Result {
  let step = steps.next();
  while (!step.done) step = steps.next(answer(step.value));
  return step.value;
}

export async function answeredLater<Question, Result, Answer>(
  steps: Generator<Question, Result, Answer>,
  answer: (question: Question) => Promise<Answer>,
): Promise<Result> {
  let step = steps.next();
  while (!step.done) step = steps.next(await answer(step.value));
  return step.value;
}
