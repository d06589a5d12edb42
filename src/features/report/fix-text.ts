/** A fix with its price, condition, cost and risk. */
export function fixText(title: string, remarks: readonly string[]): string {
  return `${title}${remarks.length > 0 ? ` (${remarks.join('; ')})` : ''}.`;
}

/** A line in a list of alternative fixes. */
export function fixLine(text: string, index: number): string {
  return `${index === 0 ? 'Fix' : 'Or'}: ${text}`;
}
