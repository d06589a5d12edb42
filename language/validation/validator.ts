import type { DocumentValidator, LangiumDocument } from 'langium';
import type { Diagnostic } from 'vscode-languageserver';
import type { Answer, Finding, Fix, Severity } from '../../src/model/index.js';
import type { LanguageContext } from '../context.js';
import type { Architectures } from '../lowering/architectures.js';
import type { ArchDocument } from '../workspace/imports.js';
import { isLibrary } from '../workspace/library.js';

/** The data of a diagnostic that its quick fixes need. */
interface DiagnosticData {
  readonly code: string;
  readonly fixes: readonly Fix[];
  readonly answers?: readonly Answer[];
  readonly reminder?: true;
  readonly isGuessedExcess?: true;
}

/**
 * Publishes the findings of a file: those of the language and, when there are no errors, those of the design rules. Files of the standard
 * library are not checked.
 */
export class ArchValidator implements DocumentValidator {
  constructor(
    private readonly architectures: Architectures,
    private readonly context: LanguageContext,
  ) {}

  validateDocument(document: LangiumDocument): Promise<Diagnostic[]> {
    if (isLibrary(document.uri)) return Promise.resolve([]);
    const { architecture, findings } = this.architectures.of(document as ArchDocument);
    const design = architecture ? (this.context.insight?.findings(architecture) ?? []) : [];
    const file = document.uri.toString();
    return Promise.resolve([...findings, ...design].filter(({ source }) => source.file === file).map(diagnosticOf));
  }
}

/** Converts a finding to a diagnostic of the language server protocol. */
export function diagnosticOf(finding: Finding): Diagnostic {
  const data: DiagnosticData = {
    code: finding.code,
    fixes: finding.fixes,
    ...(finding.question && { answers: finding.question.answers }),
    ...(finding.reminder && { reminder: true }),
    ...(finding.isGuessedExcess && { isGuessedExcess: true }),
  };
  return {
    range: { start: finding.source.start, end: finding.source.end },
    severity: SEVERITIES[finding.reminder ? 'hint' : finding.severity],
    code: finding.code,
    source: 'arch',
    message: finding.message,
    ...(finding.related && {
      relatedInformation: finding.related.map(({ message, source }) => ({
        location: { uri: source.file, range: { start: source.start, end: source.end } },
        message,
      })),
    }),
    ...(finding.code === 'unused-constant' ? { tags: [1 as const] } : {}),
    data,
  };
}

/** The fixes in the data of a diagnostic. */
export function fixesOf(diagnostic: Diagnostic): DiagnosticData['fixes'] {
  const data: unknown = diagnostic.data;
  return typeof data === 'object' && data !== null && 'fixes' in data ? (data as DiagnosticData).fixes : [];
}

export function answersOf({ data }: Diagnostic): readonly Answer[] {
  return (data as DiagnosticData | undefined)?.answers ?? [];
}

export function isGuessedExcess({ data }: Diagnostic): boolean {
  return (data as DiagnosticData | undefined)?.isGuessedExcess === true;
}

export function isReminder({ data }: Diagnostic): boolean {
  return (data as DiagnosticData | undefined)?.reminder === true;
}

const SEVERITIES: Readonly<Record<Severity, 1 | 2 | 3 | 4>> = { error: 1, warning: 2, info: 3, hint: 4 };
