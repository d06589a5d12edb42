/** Milliseconds that the browser has to start a download. */
const START_TIME = 60_000;

/** Lets the browser save a file. */
export function download(name: string, content: string | Uint8Array<ArrayBuffer>): void {
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(URL.revokeObjectURL.bind(URL, href), START_TIME);
}
