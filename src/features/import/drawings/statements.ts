import { folderOf, join, optionalText, readText, type Disk } from '../input/disk.js';
import { Budget, checkLimit } from '../limits.js';
import { notRead, type Notes } from '../system.js';

/** A longer statement is not parsed. */
const MAX_STATEMENT = 10_000;
const STEPS_PER_LINE = 20;
const STEPS_PER_FILE = 1000;

/** Takes the further lines of a statement, up to the first that `isLast` accepts. */
export type Rest = (isLast: (line: string) => boolean) => string[];

/** The statements of a file and of those that it includes. Its notes quote nothing, because a statement may have a secret. */
export class Statements {
  /** The current statement, as `path:line`. */
  place = '';
  readonly budget = new Budget();
  private readonly open: string[] = [];

  constructor(
    readonly path: string,
    private readonly disk: Disk,
    private readonly notes: Notes,
  ) {}

  read(parse: (line: string, rest: Rest) => void, path = this.path): void {
    const content = readText(this.disk, path);
    this.budget.spend(STEPS_PER_FILE + content.length);
    const lines = content.split('\n');
    this.budget.spend(STEPS_PER_LINE * lines.length);
    checkLimit('nesting', this.open.push(path));
    let index = 0;
    const next = (): string => lines[index++]?.trim() ?? '';
    const rest: Rest = (isLast) => {
      const taken: string[] = [];
      while (index < lines.length) {
        const line = next();
        taken.push(line);
        if (isLast(line)) return taken;
      }
      this.skip('the statement does not end', 'close it');
      return taken;
    };
    const { place } = this;
    while (index < lines.length) {
      const line = next();
      this.place = `${path}:${index}`;
      if (line.length > MAX_STATEMENT) this.skip();
      else if (line !== '') parse(line, rest);
    }
    this.place = place;
    this.open.pop();
  }

  /** Reads a file, or all files of a folder, relative to the current file. */
  include(target: string, parse: (line: string, rest: Rest) => void): void {
    const visit = (path: string): void => {
      this.budget.spend(STEPS_PER_FILE);
      if (this.disk.kind(path) === 'folder') {
        for (const { name, isLink } of this.disk.list(path)) {
          if (isLink === true) this.skip('a link is not followed', 'include its target');
          else if (!name.startsWith('.')) visit(join(path, name));
        }
      } else if (this.open.includes(path)) this.skip('the file includes itself', 'remove the include');
      else if (optionalText(this.disk, path) === undefined) this.skip('an included file is not text', 'correct the path');
      else {
        this.notes.included.add(path);
        this.read(parse, path);
      }
    };
    const path = join(folderOf(this.open.at(-1) ?? ''), target.replaceAll('\\', '/'));
    if (target.includes('://')) this.skip('a remote file is not fetched', 'if it has elements, include a local copy');
    else if (target !== '' && this.isImported(path)) visit(path);
    else this.skip('the included file is not in the imported folders', `name it after ${this.path}`);
  }

  skip(problem = 'the statement is not understood', nextStep = 'add what it describes to the design', place = this.place): void {
    notRead(this.notes, `${place}: ${problem}`, nextStep);
    this.notes.questions.add('component', `Do the unread statements of ${this.path} describe components or calls?`, [place]);
  }

  skipReference(place = this.place): void {
    this.skip('the statement refers to an unknown element', 'define it in a local file', place);
  }

  /** True when the lists of an imported folder lead to a path, without `..` and links. */
  private isImported(path: string): boolean {
    const { disk } = this;
    return (disk.roots ?? [this.path]).some((root) => {
      let folder = disk.kind(root) === 'folder' ? join('.', root) : folderOf(root);
      const prefix = folder === '.' ? '' : `${folder}/`;
      if (!path.startsWith(prefix)) return false;
      for (const part of path.slice(prefix.length).split('/')) {
        const items = disk.kind(folder) === 'folder' ? disk.list(folder) : [];
        this.budget.spend(STEPS_PER_LINE + items.length);
        if (!items.some(({ name, isLink }) => name === part && isLink !== true)) return false;
        folder = join(folder, part);
      }
      return true;
    });
  }
}
