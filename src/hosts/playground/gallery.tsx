import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { exampleAddress } from './data.js';
import { showError } from './notice.js';
import { addressOf, loadPart, SITE } from './parts.js';

/** The blob URL of each picture, by its name in the part. */
async function loadPictures(): Promise<ReadonlyMap<string, string>> {
  const names = Object.keys(await loadPart('gallery'));
  return new Map(await Promise.all(names.map(async (name) => [name, await addressOf('gallery', name, 'image/svg+xml')] as const)));
}

export function Gallery(): JSX.Element {
  const pictures = useSignal<ReadonlyMap<string, string>>(new Map());
  useEffect(() => {
    document.title = 'Examples · Spandrel';
    loadPictures().then((loaded) => (pictures.value = loaded), showError);
  }, [pictures]);
  return (
    <div class="page gallery">
      <h1>Examples</h1>
      <p>
        Each example opens in the editor. To start from your own system, paste or drop a file of Docker Compose, Kubernetes, Structurizr or
        C4-PlantUML.
      </p>
      <ul>
        {SITE.examples.map(({ name, title, description }) => (
          <li key={name}>
            <a href={exampleAddress(name)}>
              <picture>
                <source media="(prefers-color-scheme: dark)" srcset={pictures.value.get(`${name}-dark`)} />
                {pictures.value.has(`${name}-light`) ? <img src={pictures.value.get(`${name}-light`)} alt="" /> : null}
              </picture>
              <h2>{title}</h2>
              <p>{description}</p>
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
