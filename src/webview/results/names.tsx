import type { JSX } from 'preact';
import { titleIn, type TitleList } from '../../report/titles.js';

/** A component, flow or scenario as on the diagram: its title, then its id dimmed. Without a title, the id alone. */
export function Name({ id, titles }: { readonly id: string; readonly titles: TitleList | undefined }): JSX.Element {
  const title = titleIn(titles, id);
  return title === null ? (
    <>{id}</>
  ) : (
    <>
      {title} <span class="id">{id}</span>
    </>
  );
}
