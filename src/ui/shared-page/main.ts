import { fileNameOf } from '../controllers/names.js';
import { messageOf } from '../controllers/services.js';
import { DESIGN_HASH, type ClientOptions } from '../../protocol/designs.js';
import { connectTo, mountWorkbench } from '../workbench/index.js';
import { withOwnSource } from '../../platform/workers/web-thread.js';
import { DESIGN_FOLDER, idOfPart, type PageDesign, type Part } from './design.js';
import { unpacked } from './packing.js';
import './page.css';

// The script of an interactive page. The picture stays until the workbench has a diagram, and when the workbench cannot start.

async function read(part: Part): Promise<string> {
  return unpacked(element(`[id="${idOfPart(part)}"]`).textContent);
}

function element(selector: string): HTMLElement {
  const found = document.querySelector<HTMLElement>(selector);
  if (!found) throw new Error('the file is incomplete');
  return found;
}

/** Starts the language server, and opens the design in it. */
async function startServer({ uri, files, environment }: PageDesign): Promise<Worker> {
  const worker = new Worker(URL.createObjectURL(new Blob([withOwnSource(await read('server'))], { type: 'text/javascript' })));
  const send = (message: object): void => {
    worker.postMessage({ jsonrpc: '2.0', ...message });
  };
  const initializationOptions: ClientOptions = { files, environment };
  const workspaceFolders = [{ uri: DESIGN_FOLDER, name: 'design' }];
  await new Promise<void>((resolve, reject) => {
    worker.addEventListener('message', ({ data }: MessageEvent<{ readonly id?: unknown }>) => {
      if (data.id === 'start') resolve();
    });
    worker.addEventListener('error', ({ message }) => {
      reject(new Error(message || 'its worker was blocked'));
    });
    send({ id: 'start', method: 'initialize', params: { processId: null, capabilities: {}, workspaceFolders, initializationOptions } });
  });
  send({ method: 'initialized', params: {} });
  send({ method: 'textDocument/didOpen', params: { textDocument: { uri, languageId: 'arch', version: 1, text: files[uri] } } });
  return worker;
}

function listTexts({ files }: PageDesign): void {
  const create = (tag: string, textContent = ''): HTMLElement => Object.assign(document.createElement(tag), { textContent });
  for (const [uri, text] of Object.entries(files).filter(([file]) => /\.arch$/i.test(file))) {
    const details = element('#texts').appendChild(create('details'));
    details.append(create('summary', fileNameOf(uri)), create('pre', text));
  }
}

async function start(): Promise<void> {
  element('figcaption').textContent = 'Starting the interactive diagram…';
  const design = JSON.parse(await read('design')) as PageDesign;
  const { uri } = design;
  listTexts(design);
  const connection = connectTo(await startServer(design));
  const hash = (await connection.request(DESIGN_HASH, { uri })) ?? '';
  const runs = design.runs.map((run) => ({ ...run, uri, design: { hash, components: [], values: [], parts: [] } }));
  const onDiagram = (): void => document.querySelector('figure')?.remove();
  mountWorkbench(element('main'), { ...design, connection, runs, asset: read, onDiagram });
}

start().catch((error: unknown) => {
  element('figcaption').textContent = `The interactive diagram could not start: ${messageOf(error)}.`;
});
