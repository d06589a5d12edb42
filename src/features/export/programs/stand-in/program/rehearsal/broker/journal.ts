// The file from which a killed broker gets its messages back. The operating system keeps each write of a killed process.
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';

/** Times are seconds since 1970, because they outlast a process. */
export interface Message {
  readonly id: number;
  readonly sent: number;
  readonly due: number;
  readonly rank: number;
  readonly partition: number;
  /** Without its filler. */
  readonly body: string;
}

export interface Stored {
  readonly topic: string;
  readonly message: Message;
  /** The groups that have not finished it. */
  groups: readonly string[];
}

type Row = Stored | { readonly ended: number; readonly group: string } | { readonly alive: number };

export function clock(): number {
  return Date.now() / 1000;
}

export class Journal {
  private lastId = 0;
  private file: number | null;

  constructor(private readonly path: string) {
    this.file = openSync(path, 'a');
  }

  /** The unfinished messages of earlier processes, and their last sign of life. */
  recover(): { unfinished: Stored[]; crashedAt: number } {
    const stored = new Map<number, Stored>();
    let crashedAt = 0;
    // A kill can cut off a row. Each row starts a new line, and only a whole one ends with a tab.
    for (const line of readFileSync(this.path, 'utf8').split('\n')) {
      if (!line.endsWith('\t')) continue;
      const row = JSON.parse(line) as Row;
      if ('alive' in row) crashedAt = row.alive;
      else if ('message' in row) {
        stored.set(row.message.id, row);
        this.lastId = row.message.id;
        crashedAt = row.message.sent;
      } else {
        const known = stored.get(row.ended);
        if (known) known.groups = known.groups.filter((group) => group !== row.group);
      }
    }
    return { unfinished: [...stored.values()].filter(({ groups }) => groups.length > 0), crashedAt };
  }

  nextId(): number {
    return ++this.lastId;
  }

  write(row: Row): void {
    if (this.file !== null) writeSync(this.file, `\n${JSON.stringify(row)}\t`);
  }

  close(): void {
    if (this.file !== null) closeSync(this.file);
    this.file = null;
  }
}
