import { documentedParts, labelledCalls, markdownAddress, markdownText, type Architecture } from '../../../model/index.js';
import { table } from '../output/markdown.js';

/** The section of a README with the descriptions, technologies, links and labels of a design. Empty when it has none. */
export function documentationSection(architecture: Architecture): string[] {
  const parts = documentedParts(architecture).map(({ subject, name, technology = '', description = '', links = [] }) => [
    `${subject === 'component' ? '' : `${subject} `}\`${name}\``,
    markdownText(technology),
    markdownText(description),
    links.map((link) => `${markdownText(link.name)}: ${markdownAddress(link.address)}`).join(', '),
  ]);
  const calls = labelledCalls(architecture).map(({ flow, from, to, label }) => [
    flow === null ? '' : `\`${flow}\``,
    `\`${from}\` → \`${to}\``,
    markdownText(label),
  ]);
  const tables = [
    ...(parts.length > 0 ? [table(['Name', 'Technology', 'Description', 'Links'], parts)] : []),
    ...(calls.length > 0 ? [table(['Flow', 'Call', 'Purpose'], calls)] : []),
  ];
  return tables.length > 0 ? [['## About the design', ...tables].join('\n\n')] : [];
}
