export function testFiles(steps: readonly string[], tier: string | undefined): string[];
