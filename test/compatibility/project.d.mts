export const PROJECT: Readonly<Record<string, string>>;
export const PREPARATION: readonly string[];
export const OUTPUTS: Readonly<Record<string, readonly string[]>>;
