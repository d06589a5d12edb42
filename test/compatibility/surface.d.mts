export interface CommandOption {
  readonly short: string | null;
  readonly value: boolean;
  readonly choices: readonly string[];
}
export interface SchemaField {
  readonly types: readonly string[];
  readonly required: boolean;
  readonly values?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
}
export interface McpSurface {
  readonly tools: Record<string, Record<'input' | 'output', Record<string, SchemaField>>>;
  readonly resources: readonly string[];
}
export const OUTPUTS: Readonly<Record<string, readonly string[]>>;
export const EXPORT_TARGETS: readonly string[];
export function optionsOf(help: string): Record<string, CommandOption>;
export function fieldsOf(value: unknown): Record<string, string>;
export function verbsOf(help: string): string[];
export function exitCodesOf(help: string): number[];
export function mcpSurface(program: readonly string[], cwd: string): Promise<McpSurface>;
export function librarySurface(library: unknown): Promise<Record<string, Record<string, string>>>;
export function actionInputs(action: unknown): Record<string, string | null>;
export function resultOf(outcome: { readonly exit: number; readonly json: unknown }): Record<string, string>;
