export function testFiles(step: string | undefined): string[];
