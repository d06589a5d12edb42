/** An output that would replace a file that was read for it. The arguments are file names. */
export class OutputIsInput extends Error {
  readonly reason: string;

  constructor(output: string, input: string) {
    const reason = `is ${output === input ? 'an input' : `the same file as the input ${input}`} and is not overwritten`;
    super(`${output} ${reason}. Choose another file.`);
    this.reason = reason;
  }
}

/** Describes a failed read or write. The text continues a sentence that begins with the name of the file. */
export function errorText(error: unknown): string {
  if (error instanceof OutputIsInput) return error.reason;
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  switch (code) {
    case 'ENOENT':
      return 'does not exist';
    case 'EACCES':
    case 'EPERM':
      return 'may not be read or written';
    case 'ENOTDIR':
      return 'is not in a directory';
    case 'EISDIR':
      return 'is a directory';
    case 'ENOSPC':
    case 'EDQUOT':
      return 'does not fit: the disk is full';
    case 'EFBIG':
      return 'does not fit: the limit for the size of a file is reached';
    case 'EROFS':
      return 'is on a read-only file system';
    case 'ENAMETOOLONG':
      return 'has a name that is too long';
    case 'ELOOP':
      return 'is a link to itself';
    default:
      return `could not be read or written${code === '' ? '' : ` (${code})`}`;
  }
}
