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
export interface Surface {
  readonly release: string;
  readonly verbs: Record<string, Record<string, CommandOption>>;
  readonly exitCodes: Record<string, number[]>;
  readonly fields: Record<string, Record<string, string>>;
  readonly rules: string[];
  readonly kinds: { name: string; properties: Record<string, string>; metrics: string[] }[];
  readonly commands: string[];
  readonly settings: Record<string, { type: string | string[]; default: unknown; enum?: string[] }>;
  readonly mcp: McpSurface;
  readonly library: Record<string, Record<string, string>>;
  readonly action: Record<string, string | null>;
}
export const SURFACE_FILE: URL;
export function releasedSurface(): Surface;
export const EXPORT_TARGETS: readonly string[];
export function optionsOf(help: string): Record<string, CommandOption>;
export function fieldsOf(value: unknown): Record<string, string>;
export function verbsOf(help: string): string[];
export function exitCodesOf(help: string): number[];
export function mcpSurface(program: readonly string[], cwd: string): Promise<McpSurface>;
export function librarySurface(library: unknown): Promise<Record<string, Record<string, string>>>;
export function actionInputs(action: unknown): Record<string, string | null>;
export function fieldsOfAll(values: readonly unknown[]): Record<string, string>;
