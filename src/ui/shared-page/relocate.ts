import { DESIGN_FOLDER, type PageDesign, type SharedDesign } from './design.js';

/** Moves a design to the folder of a page, so that the page does not reveal the folders of its author. */
export function relocated({ uri, files, severities, environment, runs, start, edges }: SharedDesign): PageDesign {
  const move = mover(uri, files);
  const own = move(uri);
  const configuration = [own.replace(/[^/]*$/, '.archrc.json'), JSON.stringify({ checks: { severity: severities } })] as const;
  const withMovedFiles = (key: string, value: unknown): unknown => (key === 'file' && typeof value === 'string' ? move(value) : value);
  return {
    uri: own,
    files: Object.fromEntries([...files.map((file) => [move(file.uri), file.text] as const), configuration]),
    environment,
    runs: runs.map(({ title, origin, results }, index) => ({
      id: `saved-${index}`,
      title,
      ...(origin !== undefined && { origin }),
      results: JSON.parse(JSON.stringify(results, withMovedFiles)) as typeof results,
    })),
    start,
    edges,
  };
}

/** Drops the folders that all files share. A folder between them and the design loses its name, unless a text contains that name. */
function mover(uri: string, files: SharedDesign['files']): (file: string) => string {
  const folders = namesOf(uri).slice(0, -1);
  const sharedWith = (names: readonly string[]): number => {
    const first = folders.findIndex((name, index) => name !== names[index]);
    return first < 0 ? folders.length : first;
  };
  // A path such as `../shop/base.arch` can leave the shared folders and return to them.
  const climbed = Math.max(0, ...files.flatMap(({ text }) => text.match(/(?:\.\.\/)+/g)?.map(({ length }) => length / 3) ?? []));
  const root = Math.max(1, Math.min(...files.map((file) => sharedWith(namesOf(file.uri)))) - climbed);
  const hidden = folders.map((name, index) => (files.some(({ text }) => text.includes(`${name}/`)) ? name : `_${index - root + 1}`));
  return (file) => {
    const names = namesOf(file);
    const shared = sharedWith(names);
    const path = shared < root ? names.slice(-1) : [...hidden.slice(root, shared), ...names.slice(shared)];
    return [DESIGN_FOLDER, ...path.map(encoded)].join('/');
  };
}

/** The scheme with the authority, then the decoded names of the path. */
function namesOf(uri: string): readonly string[] {
  const [, origin = '', path = ''] = /^([^:]*:(?:\/\/[^/]*)?)\/?([^?#]*)/.exec(uri) ?? [];
  return [origin, ...path.split('/').map((name) => decodeURIComponent(name).replace(/^[A-Z]:$/, (drive) => drive.toLowerCase()))];
}

/** The server spells a URI in this way. */
function encoded(name: string): string {
  return encodeURIComponent(name).replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
}
