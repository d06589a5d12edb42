import { render, type JSX } from 'preact';
import './styles/site.css';
import { Design } from './design.js';
import { Gallery } from './gallery.js';
import { Header } from './header.js';
import { Manual } from './manual/manual.js';
import { followAddress, go, keepDesign, linkError, page, session, storeDesign } from './navigation.js';
import { notice, showError } from './notice.js';
import { isDragging, watchDropsAndPastes } from './opening.js';
import { loadPart } from './parts.js';

function Notices(): JSX.Element {
  const { text, isError = false, action, notes = [] } = notice.value ?? {};
  return (
    <div class="notices" role="status">
      {text === undefined ? null : (
        <div class={isError ? 'notice error' : 'notice'}>
          <p>{text}</p>
          {action ? <button onClick={action.run}>{action.label}</button> : null}
          <button onClick={() => (notice.value = null)}>Close</button>
          {notes.length === 0 ? null : (
            <div class="notes" role="group" aria-label="Notes" tabIndex={0}>
              {notes.map(({ title, lines }) => (
                <section key={title}>
                  <strong>{title}</strong>
                  <ul>
                    {lines.map((line) => (
                      <li key={line}>
                        {line.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
                      </li>
                    ))}
                  </ul>
                </section>
              ))}
            </div>
          )}
        </div>
      )}
      {linkError.value === null || page.value.section !== 'design' ? null : (
        <div class="notice error">
          <p>{linkError.value} The address does not have it, so download the files to keep them.</p>
        </div>
      )}
    </div>
  );
}

function Site(): JSX.Element {
  const shown = page.value;
  return (
    <>
      <Header />
      <main>
        <Notices />
        <div class="pages">
          {session.value ? <Design session={session.value} isShown={shown.section === 'design'} /> : null}
          {shown.section === 'examples' ? <Gallery /> : null}
          {shown.section === 'manual' ? <Manual page={shown.page} heading={shown.heading} /> : null}
          {shown.section === 'error' ? (
            <div class="page unopened" role="alert">
              <h1>The link cannot be opened</h1>
              <p>{shown.error}</p>
              <a href="#/examples">See the examples</a>
            </div>
          ) : null}
        </div>
        {isDragging.value ? (
          <div class="drop">Drop .arch files to open them, or Compose files, Kubernetes files and drawings to import them</div>
        ) : null}
      </main>
    </>
  );
}

document.addEventListener('click', (event) => {
  const fragment = event.target instanceof Element ? event.target.closest('a')?.getAttribute('href') : null;
  if (fragment?.startsWith('#') !== true || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  go(fragment);
});
window.addEventListener('popstate', () => void followAddress().catch(showError));
// The user may leave for the address bar or another tab within the delay after an edit.
window.addEventListener('blur', storeDesign);
// A change of the history during a reload can lose the state of its entry.
window.addEventListener('beforeunload', keepDesign);
window.addEventListener('pagehide', keepDesign);
watchDropsAndPastes();
document.body.replaceChildren();
render(<Site />, document.body);

/** Loads all other parts after those of the design, so that the site needs no connection from then on. */
async function start(): Promise<void> {
  await followAddress();
  await session.value?.loaded;
  await Promise.all((['diagram', 'server', 'tools', 'manual', 'gallery'] as const).map(loadPart));
  document.documentElement.dataset.loaded = '';
}
start().catch(showError);
