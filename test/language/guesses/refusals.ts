// Follows a design through its quick fixes, and collects every error on the way. A fixed kind reveals the errors in its properties.
import { applyEdits, automaticFix, compatibleFixes, withArchitecture } from '../../../language/index.js';
import { sourceText } from '../../bench/agents/task.js';
import { services } from '../reading.js';

export interface Refusal {
  /** 1 for an error in the text as it was written. */
  readonly round: number;
  readonly line: number;
  readonly written: string;
  readonly code: string;
  readonly message: string;
  /** `word`: it names what to write. `absent`: it says that Spandrel has no such thing. `list`: it says so and lists what there is. */
  readonly answer: 'word' | 'absent' | 'list' | 'none';
  readonly fix: string | null;
}

const MAX_ROUNDS = 8;
const URI = 'file:///design.arch';

function answerOf(message: string, hasFix: boolean): Refusal['answer'] {
  if (message.includes('leave it out')) return 'absent';
  if (/nothing like it|no kind is similar/.test(message)) return 'list';
  if (hasFix) return 'word';
  if (/; (?:it has|expected) /.test(message)) return 'list';
  return /[;:] .*`/.test(message) ? 'word' : 'none';
}

/** The refusals of a design, and its text after the first fix of each error, or after only the exact ones. */
export async function refusalsOf(
  design: string,
  applied: 'first' | 'exact' = 'first',
): Promise<{ refusals: Refusal[]; text: string; isValid: boolean }> {
  const refusals = new Map<string, Refusal>();
  let text = design;
  for (let round = 1; ; round++) {
    const current = text;
    const isValid = await withArchitecture(
      services,
      { uri: URI, text },
      { read: () => undefined, list: () => [] },
      ({ findings, architecture }, editsOf) => {
        const errors = findings.filter(({ severity }) => severity === 'error');
        for (const { source, code, message, fixes } of errors) {
          const [line, written] = [source.start.line + 1, sourceText(current, source)];
          const key = `${line} ${written} ${message.split(';')[0] ?? ''}`;
          if (!refusals.has(key))
            refusals.set(key, {
              round,
              line,
              written,
              code,
              message,
              answer: answerOf(message, fixes.length > 0),
              fix: fixes[0]?.title ?? null,
            });
        }
        const chosen = compatibleFixes(
          errors.flatMap(({ fixes }) => (applied === 'first' ? fixes.slice(0, 1) : (automaticFix(fixes) ?? []))),
          editsOf,
        );
        if (round < MAX_ROUNDS) text = applyEdits(current, editsOf(chosen.flatMap(({ changes }) => changes))?.get(URI) ?? []);
        return architecture !== null;
      },
    );
    if (text === current) return { refusals: [...refusals.values()], text, isValid };
  }
}
