import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

export interface ProjectSource {
  /** The path from the root, with forward slashes. */
  readonly file: string;
  readonly text: string;
}

/** Returns the written TypeScript files of the product. */
export function projectSources(root: string): ProjectSource[] {
  return ['src', 'language']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
    )
    .filter((file) => /\.tsx?$/.test(file) && !file.includes('/generated/'))
    .map((file) => ({ file, text: readFileSync(path.join(root, file), 'utf8') }));
}
