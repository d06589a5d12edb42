import type { JSX } from 'preact';
import type { DocumentRow, OptionsDocument } from '../../../features/options/print/document.js';
import { Button } from '../results/button.js';

interface TableProps {
  readonly words: OptionsDocument;
  /** Without a row, it shows the file of the option. */
  readonly onSource: (option: number, row?: number) => void;
}

/** The criteria in rows and the options in columns, with the legend and the notes. */
export function Table({ words: { title, names, rows, legend, notes }, onSource }: TableProps): JSX.Element {
  return (
    <>
      <section>
        <table class="options" aria-label={title} style={{ '--options': names.length }}>
          <thead>
            <tr>
              <th scope="col" class="first">
                Criterion
              </th>
              {names.map((name, option) => (
                <th key={option} scope="col">
                  <Button kind="link" title="Show the source" onPress={onSource.bind(null, option, undefined)}>
                    {name}
                  </Button>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <tr key={index}>
                <th scope="row">
                  {row.isCode ? <code>{row.criterion}</code> : row.criterion}
                  {row.note !== null && <sup title={notes[row.note - 1]}>&nbsp;({row.note})</sup>}
                  {row.detail !== null && <span class="kind">{row.detail}</span>}
                </th>
                {row.cells.map((cell, option) => (
                  <Cell key={option} cell={cell} onPress={onSource.bind(null, option, index)} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {legend !== '' && <p class="occasion">{legend}</p>}
      {notes.length > 0 && (
        <ol aria-label="Notes">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ol>
      )}
    </>
  );
}

function Cell({ cell, onPress }: { readonly cell: DocumentRow['cells'][number]; readonly onPress: () => void }): JSX.Element {
  return (
    <td>
      <Button kind="link" title="Show the source" onPress={onPress}>
        <span class={`${cell.tone ?? ''}${cell.isBest ? ' subject' : ''}`}>{cell.text}</span>
        {cell.details.map((detail) => (
          <span key={detail} class="kind">
            {detail}
          </span>
        ))}
      </Button>
    </td>
  );
}
