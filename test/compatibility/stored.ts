// The files that releases wrote. `stored/FORMAT/RELEASE/` has a sample from the first release that wrote its form. A large sample is packed
// into `RELEASE.json.br`: a JSON object from paths to texts, compressed with Brotli. A sample is never changed.
import fs from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';

/** Texts by their paths. */
export type Files = Readonly<Record<string, string>>;

export interface Sample {
  readonly release: string;
  readonly files: Files;
}

const FOLDER = path.join(import.meta.dirname, 'stored');
const PACKED = '.json.br';

/** The releases in the names of a folder's entries, the oldest first. */
export function releasesIn(folder: string): string[] {
  const names = fs.readdirSync(folder).filter((name) => /^\d/.test(name));
  return names.map((name) => path.basename(name, PACKED)).toSorted(new Intl.Collator('en', { numeric: true }).compare);
}

export function filesIn(folder: string): Files {
  const names = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.statSync(path.join(folder, name)).isFile());
  return Object.fromEntries(
    names.toSorted().map((name) => [name.replaceAll(path.sep, '/'), fs.readFileSync(path.join(folder, name), 'utf8')]),
  );
}

export function writeFiles(folder: string, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text, { flag: 'wx' });
  }
}

export function storedFiles(format: string, release: string): Files {
  const place = path.join(FOLDER, format, release);
  return fs.existsSync(place) ? filesIn(place) : (JSON.parse(brotliDecompressSync(fs.readFileSync(place + PACKED)).toString()) as Files);
}

/** The samples of a format, the oldest first. */
export function samplesOf(format: string): Sample[] {
  return releasesIn(path.join(FOLDER, format)).map((release) => ({ release, files: storedFiles(format, release) }));
}

/** Fails when a file of the sample exists. */
export function storeSample(format: string, { release, files }: Sample, isPacked: boolean): void {
  const place = path.join(FOLDER, format, release);
  if (isPacked) fs.writeFileSync(place + PACKED, brotliCompressSync(JSON.stringify(files)), { flag: 'wx' });
  else writeFiles(place, files);
}
