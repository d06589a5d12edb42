export function includedFiles(steps: readonly string[]): string[];
export function startsPrograms(file: string): boolean;
export function isTierOfCi(tier: string | undefined): boolean;
