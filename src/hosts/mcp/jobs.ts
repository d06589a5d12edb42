import type { Input, Output, ToolName } from './schemas.js';

/** A call of a tool, for the thread that runs it. */
export type ToolJob<Name extends ToolName = ToolName> = {
  [Each in Name]: { readonly tool: Each; readonly input: Input<Each>; readonly folders: readonly string[] };
}[Name] & {
  /** The state of `betweenWrites`. */
  readonly writes?: Int32Array;
};

/** The answer of a tool, or the reason why it refused the call. */
export type ToolResult<Name extends ToolName = ToolName> = { readonly output: Output<Name> } | { readonly refusal: string };

/** Calls that run at the same time. The second one checks while the first one simulates. */
export const CALLS_AT_ONCE = 2;

export const RESOURCE_SCHEME = 'spandrel://';
