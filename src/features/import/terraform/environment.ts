// The workspace, and the variable for the environment. A pipeline sets both outside of the files.
import { PRODUCTION, STAGE_VARIABLE, stageOfName, stagesIn, stemOf } from '../deployments/stages.js';
import { baseName, folderOf } from '../input/disk.js';
import type { Notes } from '../system.js';
import { dotted, literal, type Expression, type HclBlock } from './hcl-syntax.js';
import type { GivenVariables } from '../variables/given.js';

interface Root {
  readonly folder: string;
  readonly blocks: readonly HclBlock[];
  /** The text of each of its files, and then of those of its local modules. */
  readonly files: ReadonlyMap<string, string>;
  /** The files that `-var-file` would name. */
  readonly named: readonly string[];
}

/**
 * Returns the workspace, and completes the `values` of the variables. The environment is the one that a value or a file of variables names,
 * or else production, as the module spells it.
 */
export function selectEnvironment(
  { folder, blocks, files, named }: Root,
  values: Map<string, Expression>,
  variables: GivenVariables | undefined,
  notes: Notes,
): string {
  const selectors = blocks.filter(({ type, labels }) => type === 'variable' && STAGE_VARIABLE.test(labels[0] ?? ''));
  const workspace = variables?.read('TF_WORKSPACE', folder);
  const given = [...selectors.map(({ labels }) => dotted(values.get(labels[0] ?? ''))), workspace ?? ''].map(stageOfName).find(Boolean);
  if (given !== undefined) notes.stages.add(given);
  const stage = given ?? [...named, folder].map((path) => stagesIn([])(path.split('/').slice(-2).join('/'))).find(Boolean) ?? PRODUCTION;
  const codes = [...Map.groupBy([...files], ([path]) => folderOf(path)).values()].map((own) =>
    own.map(([, content]) => content.replace(/^[ \t]*(?:#|\/\/|description\b).*/gm, '')).join('\n'),
  );
  const code = codes.join('\n');
  const words = codes.flatMap((own) => [/\b\w+(?="? *[=:] *[{"\d[tf])/g, /(?<=")\w+(?=")/g].flatMap((pattern) => own.match(pattern) ?? []));
  const spelling = [...new Set([...named.map((path) => baseName(path).replace(/\..*/, '')), ...words])].find(
    (word) => stemOf(word) === '' && stageOfName(word) === stage,
  );
  const users = [...files].filter(([, content]) => content.includes('terraform.workspace')).map(([path]) => path);
  if (spelling === undefined) {
    if (workspace === undefined && /\[terraform\.workspace\]|, *terraform\.workspace|terraform\.workspace *[=!]=/.test(code))
      notes.gaps.set(users[0] ?? folder, 'the Terraform workspaces other than `default`');
    for (const { labels, attributes, place } of selectors.filter((each) => !values.has(each.labels[0] ?? ''))) {
      const usual = stageOfName(dotted(attributes.get('default')));
      variables?.read(labels[0] ?? '', place(), usual);
      if (usual !== undefined && new RegExp(`var\\.${labels[0] ?? ''} *(?:[=!]=|\\])`).test(code)) notes.stages.add(usual);
    }
    return workspace ?? 'default';
  }
  const open = selectors.filter(({ labels, attributes }) => {
    const usual = stageOfName(dotted(attributes.get('default')));
    return (
      !values.has(labels[0] ?? '') &&
      attributes.get('type')?.is !== 'call' &&
      (attributes.has('default') ? (usual ?? stage) !== stage : true)
    );
  });
  for (const { labels } of open) values.set(labels[0] ?? '', literal(spelling));
  const chosen = [
    ...(users.length > 0 && workspace === undefined ? ['the workspace'] : []),
    ...open.map(({ labels }) => `var.${labels[0] ?? ''}`),
  ];
  if (chosen.length > 0) notes.read.add(`${folder}: with \`${spelling}\` as ${chosen.join(' and ')}`);
  return workspace ?? spelling;
}
