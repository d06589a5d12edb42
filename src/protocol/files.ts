// Requests of the server to a client that has `readsFiles`. Their parameters are `DocumentParams`.

/** A file or folder that exists and cannot be read. The text continues a sentence that begins with its name. */
export interface FileFailure {
  readonly error: string;
  /** True for a file outside the open folders. */
  readonly isOutside?: boolean;
}

/** The text of a file, or null when it does not exist. The text of an image is `data:;base64,` and its bytes. */
export const READ_FILE = 'arch/readFile';
export type ReadFileResult = string | FileFailure | null;

/** The files and folders in a folder, without links. Empty when it does not exist. */
export const READ_FOLDER = 'arch/readFolder';
export type ReadFolderResult = readonly { readonly name: string; readonly isFolder: boolean }[] | FileFailure;
