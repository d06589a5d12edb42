export const EXPORT_TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes', 'monitoring', 'k6'] as const;
export type ExportTarget = (typeof EXPORT_TARGETS)[number];

export function isExportTarget(text: string): text is ExportTarget {
  return (EXPORT_TARGETS as readonly string[]).includes(text);
}
