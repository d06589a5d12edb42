// Files and texts that the user drops, chooses or pastes.
import { signal } from '@preact/signals';
import { decodeText } from '../../platform/files/encoding.js';
import { counted } from '../../base/counted.js';
import { IMAGE_FILE } from '../../model/images.js';
import type { LinkedFile } from '../../features/report/design-link.js';
import type { ImportAnswer } from './import-worker.js';
import { BUSY_SECONDS, MAX_OPENED_BYTES, watchdog } from './limits.js';
import { openDesign, session } from './navigation.js';
import { notice, showError } from './notice.js';
import { addressOf } from './parts.js';

const isArch = ({ path }: LinkedFile): boolean => /\.arch$/i.test(path);
const isData = ({ path }: LinkedFile): boolean => /\.csv$/i.test(path) || IMAGE_FILE.test(path);

/** A file name for a pasted text in the format of Compose, Kubernetes, Structurizr or PlantUML. Null for any other text. */
function pastedName(text: string): string | null {
  if (/^apiVersion:/m.test(text) && /^kind:/m.test(text)) return 'kubernetes.yaml';
  if (/^\s*\{/.test(text) && text.includes('"apiVersion"')) return 'kubernetes.json';
  if (/^workspace\b.*\{/m.test(text) && /^[ \t]*model \{/m.test(text)) return 'workspace.dsl';
  if (/^@startuml/m.test(text)) return 'diagram.puml';
  return /^services:[ \t]*(?:#.*)?\r?$/m.test(text) ? 'compose.yaml' : null;
}

/** True while files are dragged over the page. */
export const isDragging = signal(false);

export function watchDropsAndPastes(): void {
  // The listeners capture, so that the editor does not insert the text.
  const listen = <Type extends keyof DocumentEventMap>(type: Type, handle: (event: DocumentEventMap[Type]) => boolean): void => {
    const listener = (event: DocumentEventMap[Type]): void => {
      if (!handle(event)) return;
      event.preventDefault();
      event.stopPropagation();
    };
    document.addEventListener(type, listener, true);
  };
  const opened = (data: DataTransfer | null, text: string): boolean => {
    const [files, path] = [[...(data?.files ?? [])], pastedName(text)];
    if (path !== null) importFiles([{ path, text }]).catch(showError);
    else if (files.length > 0) openFiles(files).catch(showError);
    return path !== null || files.length > 0;
  };
  listen('dragover', ({ dataTransfer }) => (isDragging.value = dataTransfer?.types.includes('Files') === true));
  listen('dragleave', ({ target }) => target instanceof Element && target.matches('.drop') && (isDragging.value = false));
  listen('drop', ({ dataTransfer }) => {
    isDragging.value = false;
    return opened(dataTransfer, dataTransfer?.getData('text/plain') ?? '');
  });
  listen('paste', ({ clipboardData, target }) => {
    // Some programs copy a picture together with a text.
    const text = clipboardData?.getData('text/plain') ?? '';
    return !(target instanceof HTMLInputElement) && opened(text === '' ? clipboardData : null, text);
  });
}

/** Opens `.arch` files as a design, adds measured values and icons to the open design, and imports all other files. */
export async function openFiles(chosen: readonly File[]): Promise<void> {
  if (chosen.reduce((total, { size }) => total + size, 0) > MAX_OPENED_BYTES)
    throw new Error(`Nothing was opened: the playground reads up to ${MAX_OPENED_BYTES / 1e6} MB at once.`);
  const files = await Promise.all(chosen.map(read));
  const designs = files.filter(isArch);
  // The main file is one that no other file imports.
  const main =
    designs.find(({ path }) => !designs.some(({ text }) => [`"${path}"`, `/${path}"`].some((each) => text.includes(each)))) ?? designs[0];
  const current = session.value?.design();
  if (main) {
    const others = files.filter((file) => file !== main && (isArch(file) || isData(file)));
    openDesign({ files: [main, ...others], environment: null }, { text: `Opened ${main.path}.` });
  } else if (current && files.length > 0 && files.every(isData)) {
    const [first, ...others] = current.files;
    const kept = others.filter(({ path }) => !files.some((file) => file.path === path));
    const notes = [{ title: 'Measured values and icons', lines: [...kept, ...files].filter(isData).map(({ path }) => path) }];
    openDesign({ ...current, files: [first, ...kept, ...files] }, { text: `Added ${counted(files.length, 'file')} to the design.`, notes });
  } else if (files.length > 0) await importFiles(files);
}

async function read(file: File): Promise<LinkedFile> {
  const buffer = await file.arrayBuffer().catch(() => null);
  if (!buffer) throw new Error(`${file.name} cannot be read. If it is a folder, open the files in it.`);
  const bytes = new Uint8Array(buffer);
  if (IMAGE_FILE.test(file.name))
    return { path: file.name, text: `data:;base64,${btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))}` };
  const decoded = decodeText(bytes);
  if ('error' in decoded) throw new Error(`${file.name} ${decoded.error}.`);
  return { path: file.name, text: decoded.text };
}

async function importFiles(files: readonly LinkedFile[]): Promise<void> {
  notice.value = { text: 'Importing…' };
  const worker = new Worker(await addressOf('tools', 'import.js', 'text/javascript'));
  let timer: ReturnType<typeof watchdog> | undefined;
  const answer = await new Promise<ImportAnswer>((resolve) => {
    timer = watchdog(() => {
      resolve({ error: `the import took more than ${BUSY_SECONDS} seconds` });
    });
    worker.addEventListener('message', ({ data }: MessageEvent<ImportAnswer>) => {
      resolve(data);
    });
    worker.addEventListener('error', ({ message }) => {
      resolve({ error: message });
    });
    worker.postMessage(files);
  });
  timer?.stop();
  worker.terminate();
  if ('error' in answer) throw new Error(`Nothing was imported: ${answer.error}`);
  // The summary has the numbers, and then lists that start with an empty line and a title.
  const [[numbers = ''] = [], ...lists] = answer.summary
    .join('\n')
    .split('\n\n')
    .map((list) => list.split('\n').map((line) => line.trim().replace('  ', ': ')));
  openDesign(
    { files: [{ path: 'imported.arch', text: answer.text }], environment: null },
    { text: `Imported ${numbers}.`, notes: lists.map(([title = '', ...lines]) => ({ title, lines })) },
  );
}
