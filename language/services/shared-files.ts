import { URI, UriUtils } from 'langium';
import type { Contents, SharedFile, SharedFiles } from '../../src/model/shared-files.js';
import type { ArchServices } from '../module.js';
import { isIconValue } from '../types/icons.js';
import { dataPaths } from '../workspace/data-files.js';
import type { ArchDocument } from '../workspace/imports.js';

/** The files of a loaded design for a page or a link: its texts, its accepted icons, and the columns that one of its environments reads. */
export function sharedFilesOf(design: string, { arch, shared }: ArchServices): SharedFiles {
  const document = shared.workspace.LangiumDocuments.getDocument(URI.parse(design)) as ArchDocument | undefined;
  const documents = document ? arch.symbolProvider.of(document).documents : [];
  const paths = documents.flatMap(dataPaths);
  if (document && paths.length > 0) {
    // The evaluation records the columns that it reads.
    const variants = arch.architectures.environmentsOf(document).map(({ name }) => ({ environment: name }));
    for (const variant of [{}, ...variants]) arch.architectures.of(document, variant);
  }
  const files: SharedFile[] = documents.map(({ uri, textDocument }) => ({ uri: uri.toString(), text: textDocument.getText() }));
  const tables: Contents['tables'][number][] = [];
  const icons: string[] = [];
  const leftOut: string[] = [];
  for (const [uri, file] of new Map(paths.map((each) => [each.uri.toString(), UriUtils.basename(each.uri)]))) {
    const references = paths.filter((each) => each.uri.toString() === uri);
    const asIcon = references.find(({ text }) => isIconValue(text));
    const icon = asIcon && arch.files.iconOf(asIcon.text);
    const table = arch.files.usedPartOf(uri, references);
    if (icon && 'data' in icon) {
      files.push({ uri, text: icon.data });
      icons.push(file);
    } else if (table) {
      files.push({ uri, text: table.text });
      tables.push({ file, columns: table.columns });
    } else leftOut.push(file);
  }
  return { files, contents: { texts: documents.map(({ uri }) => UriUtils.basename(uri)), tables, icons, leftOut } };
}
