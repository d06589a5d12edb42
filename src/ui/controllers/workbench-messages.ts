// The messages and the stored state of the webview that contains the diagram and the list.
import * as v from 'valibot';

const PageName = v.picklist(['diagram', 'results']);
export type PageName = v.InferOutput<typeof PageName>;

/** A message of the extension for one page. */
export interface ToWorkbench {
  readonly type: 'page';
  readonly page: PageName;
  readonly message: object;
}

/** An event of a page for the workbench. `at` is a second of the shown run, and null while the diagram shows the solved metrics. */
export type PageEvent =
  | { readonly type: 'cursor'; readonly at: number | null }
  | { readonly type: 'drawn' }
  /** Asks for the `DiagramSpace`. */
  | { readonly type: 'space' }
  /** `component` is the one that the open row is about. */
  | { readonly type: 'row'; readonly isOpen: boolean; readonly component?: string | undefined };

/** The space of the diagram in the workbench: its size in pixels while the list is closed, and the row that takes a part of it. */
export interface DiagramSpace {
  readonly resting: { readonly width: number; readonly height: number };
  readonly row: { readonly component: string | null } | null;
}

const Text = v.pipe(v.string(), v.maxLength(10_000));

const Message = v.variant('type', [
  v.strictObject({ type: v.literal('ready') }),
  v.strictObject({ type: v.literal('link'), address: v.pipe(Text, v.regex(/^https?:\/\//)) }),
  v.strictObject({ type: v.literal('page'), page: PageName, message: v.unknown() }),
]);
export type FromWorkbench = v.InferOutput<typeof Message>;

/** Parses a message of the webview; null for an unknown message. The client of a page parses the message of that page. */
export function readWorkbenchMessage(message: unknown): FromWorkbench | null {
  const read = v.safeParse(Message, message);
  return read.success ? read.output : null;
}

const Percent = v.pipe(v.number(), v.minValue(0), v.maxValue(100));
const SharesShape = v.object({ closed: Percent, open: Percent });
/** The percentage of the height that the list has without an open row, and with one. */
export type Shares = v.InferOutput<typeof SharesShape>;

export interface WorkbenchState {
  readonly uri: string;
  readonly shares?: Shares | undefined;
  /** The stored state of each page. */
  readonly pages: Partial<Record<PageName, unknown>>;
}

const State = v.object({
  uri: Text,
  shares: v.optional(SharesShape),
  pages: v.optional(v.object({ diagram: v.optional(v.unknown()), results: v.optional(v.unknown()) }), {}),
});

/** Parses the stored state of the webview; null when it names no document. */
export function readWorkbenchState(state: unknown): WorkbenchState | null {
  const read = v.safeParse(State, state);
  return read.success ? read.output : null;
}
