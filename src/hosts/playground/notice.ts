import { signal } from '@preact/signals';

export interface Notice {
  readonly text: string;
  readonly isError?: boolean;
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
  /** Lists with titles, below the text. */
  readonly notes?: readonly { readonly title: string; readonly lines: readonly string[] }[];
}

/** The message below the header. It stays until it is closed or replaced. */
export const notice = signal<Notice | null>(null);

export function showError(error: unknown): void {
  notice.value = { text: error instanceof Error ? error.message : String(error), isError: true };
}
