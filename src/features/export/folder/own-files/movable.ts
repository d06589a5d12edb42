// The files and folders that came with version 0.3 or later. A user of an earlier version can have own ones with these names.
import { README, type ExportFile } from '../../output/files.js';

/** Starts the name of an exported file or folder whose usual name is taken. */
const PREFIX = 'spandrel_';

/** The patterns before and after a name where the exported files refer to it. */
type Reference = readonly [before: string, after: string];

interface Rule {
  /** Matches the path of the file, or the start of the paths in the folder. Its group is the name. */
  readonly path: RegExp;
  /** A file that only the exports of the target have. */
  readonly beside: string;
  readonly references: readonly Reference[];
}

const COMPOSE = 'docker-compose.yml';
const IN_SCRIPT: Reference = ['exported\\("', '"'];

const RULES: readonly Rule[] = [
  { path: /^(main|moved|moved_from_0\.2|removed)\.tf$/, beside: 'terraform.tf', references: [['[` ]|\\n/', '\\.tf\\b']] },
  {
    path: /^modules\/(\w+)\//,
    beside: 'terraform.tf',
    references: [
      ['source += "(?:\\./modules|\\.\\.)/', '"'],
      ['(?:[` ]|\\n/)modules/', '[/`]'],
    ],
  },
  {
    path: /^lib\/constructs\/([\w-]+)\.ts$/,
    beside: 'package.json',
    references: [
      // `Own` is the user's construct for a role.
      ["(?<!as Own \\} )from '(?:\\./|\\.[./\\w]*/constructs/)", "'"],
      ['constructs/', '\\.ts(?:`| linguist)'],
    ],
  },
  ...['terraform.tf', 'cdk.json'].map((beside): Rule => ({ path: /^(database-users)\.yaml$/, beside, references: [['[`/]', '\\.yaml']] })),
  { path: /^(take-over)\.sh$/, beside: README, references: [['sh ', '\\.sh']] },
  { path: /^(local)\//, beside: COMPOSE, references: [IN_SCRIPT, ['["` ]', '/(?:run\\.mjs|state)\\b']] },
  { path: /^(stand-in)\//, beside: COMPOSE, references: [IN_SCRIPT, ['build: \\./|\\(cd ', '\\s']] },
  { path: /^schedules\/([\w-]+)\.sh$/, beside: COMPOSE, references: [['sh schedules/', '\\.sh']] },
  { path: /^haproxy\/([\w-]+--replicas)\.cfg$/, beside: COMPOSE, references: [['\\./haproxy/', '\\.cfg']] },
  { path: /^(?:[\w-]+\/)?(secret-keys)\.yml$/, beside: README, references: [['path: ', '\\.yml']] },
  { path: /^(?:[\w-]+\/)?([\w-]+)\.oidc\.yml\.example$/, beside: README, references: [['[` /]', '\\.oidc\\.yml\\.example']] },
];

/** Another name for a file or a folder. The path of a folder ends with a slash. */
export interface Move {
  readonly from: { readonly path: string; readonly name: string };
  readonly to: Move['from'];
  readonly references: readonly Reference[];
}

/** One move for each file or folder of an export that can have another name. */
export function possibleMoves(paths: readonly string[]): Move[] {
  const moves = RULES.filter(({ beside }) => paths.includes(beside)).flatMap(({ path: pattern, references }) =>
    paths.flatMap((each): Move[] => {
      const [path, name = ''] = pattern.exec(each) ?? [];
      if (path === undefined) return [];
      return [{ from: { path, name }, to: { path: path.replace(/[^/]+\/?$/, `${PREFIX}$&`), name: PREFIX + name }, references }];
    }),
  );
  return [...new Map(moves.map((move) => [move.from.path, move])).values()];
}

/** The moves that have led to the paths of a manifest. */
export function movesIn(paths: readonly string[]): Move[] {
  return possibleMoves(paths.map((path) => path.replace(PREFIX, ''))).filter(({ to }) => paths.some((path) => isAt(to, path)));
}

export function isAt(place: Move['from'], path: string): boolean {
  return place.path.endsWith('/') ? path.startsWith(place.path) : path === place.path;
}

function withMovedReferences(text: string, moves: readonly Move[]): string {
  let result = text;
  for (const { from, to, references } of moves)
    for (const [before, after] of references)
      result = result.replace(new RegExp(`(?<=${before})${from.name.replaceAll('.', '\\.')}(?=${after})`, 'g'), to.name);
  return result;
}

/** A file whose references change is no longer that of the library. */
export function moved(file: ExportFile, moves: readonly Move[]): ExportFile {
  const move = moves.find(({ from }) => isAt(from, file.path));
  const path = move ? move.to.path + file.path.slice(move.from.path.length) : file.path;
  const text = withMovedReferences(file.text, moves);
  return text === file.text ? { ...file, path } : { path, text };
}
