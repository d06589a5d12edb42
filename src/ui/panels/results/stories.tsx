import type { JSX } from 'preact';
import { storyLines, storyTitle, type TitledResults } from '../../../features/report/index.js';

/** A table of events for each story of a run. */
export function Stories({ results }: { readonly results: TitledResults }): JSX.Element {
  return (
    <>
      {results.stories?.map((story, index) => (
        <table key={index} class="events">
          <caption>{storyTitle(story, results)}</caption>
          <thead>
            <tr>
              <th scope="col">at</th>
              <th scope="col">after</th>
              <th scope="col" class="event">
                event
              </th>
            </tr>
          </thead>
          <tbody>
            {storyLines(story, results).map(({ at, after, text, tone, spread }, line) => (
              <tr key={line}>
                <td>{at}</td>
                <td>{after}</td>
                <td class={`event ${tone}`}>
                  {text} {spread === '' ? null : <span class="kind">(across simulation runs: {spread})</span>}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </>
  );
}
