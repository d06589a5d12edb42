import { drawable } from '../drawing/text.js';
import { mermaidText } from '../notation/mermaid.js';
import { flowHeading, foldedText, legendOf, replyText, summaryText, type Block, type FlowDetail, type Message } from './flow.js';
import { wrapped } from './wrapped.js';

/** The keywords that start a block and its further sections, and the words that tell blocks with one keyword apart. */
const KEYWORDS: Readonly<Record<Block, readonly [start: string, next: string, words: string]>> = {
  parallel: ['par', 'and', ''],
  optional: ['opt', '', ''],
  choice: ['alt', 'else', ''],
  repeat: ['loop', '', ''],
  transaction: ['critical', '', 'transaction'],
  'on miss': ['opt', '', 'on miss'],
  'on failure': ['opt', '', 'on failure'],
  async: ['par', '', 'async'],
};

/** Writes a Mermaid sequence diagram (https://mermaid.js.org/syntax/sequenceDiagram.html). */
export function toMermaidSequence(detail: FlowDetail): string {
  const { participants, rows, summary } = detail;
  // A name of the design could be a keyword of Mermaid, such as `end` or `loop`.
  const ids = new Map(participants.map(({ id }, index) => [id, `p${index + 1}`]));
  const idOf = (id: string): string => ids.get(id) ?? '';
  const messages = new Map<number, Message>();
  const open: Block[] = [];
  const line = (...words: readonly string[]): string => `${'  '.repeat(open.length + 1)}${words.filter((each) => each !== '').join(' ')}`;
  const body = rows.map((row): string => {
    switch (row.row) {
      case 'call': {
        messages.set(row.at, row);
        const lines = [...wrapped(`${row.at}. ${row.label}`, 260, 12), ...wrapped(row.options, 260, 12)];
        return line(`${idOf(row.from)}${row.mode === 'async' ? '-)' : '->>'}+${idOf(row.to)}:`, lines.map(text).join('<br>'));
      }
      case 'reply': {
        const message = messages.get(row.at);
        if (!message) return '';
        const [from, to, time] = [idOf(message.from), idOf(message.to), text(replyText(row, message))];
        if (message.mode === 'sync') return line(`${to}-->>-${from}:`, time || '#32;');
        return [...(time === '' ? [] : [line(`Note right of ${to}:`, time)]), line('deactivate', to)].join('\n');
      }
      case 'open': {
        const [keyword, , words] = KEYWORDS[row.block];
        const start = line(keyword, words, text(row.text));
        open.push(row.block);
        return start;
      }
      case 'else':
        return line(KEYWORDS[open.at(-1) ?? 'choice'][1], text(row.text)).slice(2);
      case 'close':
        open.pop();
        return line('end');
      case 'folded':
        return line(`Note right of ${idOf(row.over)}:`, foldedText(row));
    }
  });
  const all = participants.length > 1 ? `p1,p${participants.length}` : 'p1';
  const heading = [flowHeading(detail.design, summary.title ?? summary.name), summaryText(detail)].filter((each) => each !== '');
  const legend = wrapped(legendOf(detail), 300, 12);
  const lines = [
    'sequenceDiagram',
    ...participants.map(({ id, kind, title }) => line(kind === 'users' ? 'actor' : 'participant', idOf(id), 'as', text(title) || idOf(id))),
    line(`Note over ${all}:`, heading.map(text).join('<br>')),
    ...body,
    ...(legend.length === 0 ? [] : [line(`Note over ${all}:`, legend.map(text).join('<br>'))]),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * Escapes a text. Mermaid reads `wrap:` at its start as an option, and `style a:#59;` as a colour. A tilde and a percentage are harmless.
 */
function text(words: string): string {
  return mermaidText(drawable(words))
    .replace(/(?<=^:?(?:no)?wrap):|:(?! )/gi, '#58;')
    .replace(/(?<=\d)#37;(?= |$)/g, '%')
    .replaceAll('#126;', '~');
}
