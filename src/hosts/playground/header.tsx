import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import icon from '../../../media/icon.svg';
import { contentsText } from '../../model/shared-files.js';
import { copyLink, page, session, UNLINKED } from './navigation.js';
import { notice, showError } from './notice.js';
import { openFiles } from './opening.js';

const SECTIONS = [
  ['design', 'Design', UNLINKED],
  ['examples', 'Examples', '#/examples'],
  ['manual', 'Manual', '#/manual'],
] as const;

/** Milliseconds for which the button confirms the copy. */
const CONFIRMATION_TIME = 2000;

export function Header(): JSX.Element {
  const chooser = useRef<HTMLInputElement>(null);
  const isCopied = useSignal(false);
  const copy = async (): Promise<void> => {
    if (!session.value) return;
    const { design, contents } = await session.value.shared();
    isCopied.value = await copyLink(design);
    if (isCopied.value) setTimeout(() => (isCopied.value = false), CONFIRMATION_TIME);
    const outcome = isCopied.value ? 'Copied the link.' : 'The browser did not allow the copy. The address of this page is the link.';
    // An offer to restore a design or to start the analysis again stays.
    notice.value = { text: `${outcome} ${contentsText('It', contents)}`, action: notice.value?.action };
  };
  const open = ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }): void => {
    openFiles([...(input.files ?? [])]).catch(showError);
    input.value = '';
  };
  return (
    <header>
      <img src={`data:image/svg+xml,${encodeURIComponent(icon)}`} alt="" width={20} height={20} />
      <span class="name">Spandrel</span>
      <nav aria-label="Site">
        {SECTIONS.map(([section, label, href]) => (
          <a key={section} href={href} aria-current={page.value.section === section ? 'page' : undefined}>
            {label}
          </a>
        ))}
      </nav>
      <input ref={chooser} type="file" multiple hidden onChange={open} />
      <button title="Open .arch files, or import Compose files, Kubernetes files and drawings" onClick={() => chooser.current?.click()}>
        Open…
      </button>
      {page.value.section === 'design' ? (
        <button class="primary" aria-live="polite" onClick={() => void copy().catch(showError)}>
          {isCopied.value ? 'Copied' : 'Copy Link'}
        </button>
      ) : null}
    </header>
  );
}
