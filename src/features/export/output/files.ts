/** The only file that depends on the judgement of an export. */
export const README = 'README.md';

/** A file of an export: its path below the target folder, with `/`, and its text, with a newline at the end. */
export interface ExportFile {
  readonly path: string;
  readonly text: string;
  /** Set for a module, a construct or a program that is the same for every design. The manifest has no copy of it. */
  readonly isLibrary?: true;
}

/** The target folder of an export, as the host reads and writes it. Paths are relative, with `/`. */
export interface ExportFolder {
  /** Reads a file; null if it does not exist. Rejects links that lead out of the folder. */
  read(path: string): Promise<string | null>;
  /** Creates or replaces a file and its parent folders. After a crash, the file has either its old text or the new one. */
  write(path: string, text: string): Promise<void>;
  /** Creates a file and its parent folders. Returns false if the file exists already. */
  create(path: string, text: string): Promise<boolean>;
  remove(path: string): Promise<void>;
}
