import { shortList } from '../../../base/index.js';
import { notRead, type Notes } from '../system.js';
import { baseName, folderOf, join } from './disk.js';

/** A format that describes a system, and that the import does not read. */
export interface Unread {
  readonly format: string;
  readonly file: RegExp;
  /** A text that the file must have, when its name is not enough. */
  readonly content?: RegExp;
  readonly nextStep: (path: string) => string;
}

const BY_HAND = (): string => 'import traces of the running system, or write its components by hand';

export const HELM_CHART: Unread = {
  format: 'Helm chart',
  file: /^Chart\.yaml$/,
  nextStep: (path) => `add --render, or run \`helm template ${folderOf(path)} | spandrel import -\``,
};

/** Platforms whose files only show that a deployment exists: the format, the name of a file and its content. */
const PLATFORMS: readonly (readonly [string, RegExp, RegExp])[] = [
  ['Procfile', /^Procfile$/, /^web:/m],
  ['Cloud Foundry', /manifest.*\.ya?ml/, /^applications:/m],
  ['App Engine', /\.yaml$/, /^runtime: *(?:python|nodejs|go|java|php|ruby|custom)/m],
  ['Fly.io', /^fly\b.*\.toml$/, /^app\b/m],
  ['Cloudflare Workers', /^wrangler\.(?:toml|jsonc?)$/, /\S/],
  ['Render', /^render\.yaml$/, /^services:/m],
  ['Kamal', /^deploy\b.*\.yml$/, /^servers:/m],
  ['AWS Copilot', /^manifest\.yml$/, /^type: .*(?:Service|Job)/m],
  ['Elastic Beanstalk', /\.config$|^Dockerrun/, /^option_settings:|AWSEBDockerrunVersion/m],
  ['An ECS task definition', /\.json$/, /^[ \t]{1,4}"containerDefinitions"/m],
  ['Zappa', /^zappa_settings\./, /\S/],
  ['SST', /^sst\.config\./, /\S/],
  ['CDK for Terraform', /^cdktf\.json$/, /\S/],
  ['Aspire', /\.csproj$/, /Aspire\.(?:Hosting\.)?AppHost/],
  ['Ansible', /\.ya?ml$/, /^(?:- name:.*\r?\n {2}|- )hosts: /m],
];

/** Formats that describe a system and deploy nothing. */
const DESCRIPTION = /^(?:Structurizr|LikeC4|Mermaid|(?:C4-)?PlantUML)/;

const UNREAD: readonly Unread[] = [
  HELM_CHART,
  {
    format: 'Helmfile',
    file: /^helmfile\.ya?ml(?:\.gotmpl)?$/,
    nextStep: (path) => `run \`helmfile -f ${path} template | spandrel import -\``,
  },
  {
    format: 'A stack of Terragrunt',
    file: /^terragrunt\.stack\.hcl$/,
    nextStep: (path) => `run \`terragrunt stack generate\`, and import ${join(folderOf(path), '.terragrunt-stack')}`,
  },
  {
    format: 'A script of the Serverless Framework',
    file: /^serverless\.[cm]?[jt]s$/,
    content: /\bprovider\b/,
    nextStep: () => 'run `serverless print | spandrel import -`',
  },
  { format: 'AWS CDK', file: /^cdk\.json$/, nextStep: () => 'run `cdk synth`, and import cdk.out' },
  {
    format: 'Jsonnet',
    file: /\.jsonnet$/,
    content: /apiVersion|\bk(?:8s|ube)?\.libsonnet/,
    nextStep: () => 'import the manifests that it generates',
  },
  { format: 'Bicep', file: /\.bicep$/, nextStep: BY_HAND },
  {
    format: 'Azure Resource Manager',
    file: /\.json$/,
    content: /schema\.management\.azure\.com\/[^"]*eploymentTemplate/,
    nextStep: BY_HAND,
  },
  ...PLATFORMS.map(([format, file, content]) => ({ format, file, content, nextStep: BY_HAND })),
  { format: 'Pulumi', file: /^Pulumi\.ya?ml$/, nextStep: BY_HAND },
  { format: 'Nomad', file: /\.nomad(?:\.hcl)?$/, nextStep: BY_HAND },
  { format: 'LikeC4 source', file: /\.(?:c4|likec4)$/, nextStep: () => 'run `likec4 export json -o model.json`, and import model.json' },
  {
    format: 'Mermaid other than flowcharts',
    file: /\.(?:mmd|mermaid)$/,
    content: /^ *(?:architecture-beta|C4(?:Context|Container|Component|Deployment))\s*$/m,
    nextStep: () => 'write the diagram as a `flowchart`',
  },
];

/** The format of a file, if it is one that is not read. `head` gives the beginning of the file. */
export function unreadFormat(path: string, head: () => string): Unread | undefined {
  const name = baseName(path);
  return UNREAD.find(({ file, content }) => file.test(name) && content?.test(head()) !== false);
}

/** Notes the files of each format, with the next step for the first one. */
export function noteUnread(files: ReadonlyMap<string, Unread>, notes: Notes): void {
  const byFormat = Map.groupBy(files.keys(), (path) => files.get(path));
  for (const unread of UNREAD) {
    const paths = byFormat.get(unread)?.sort((a, b) => a.split('/').length - b.split('/').length) ?? [];
    for (const path of DESCRIPTION.test(unread.format) ? [] : paths)
      notes.gaps.set(path, unread === HELM_CHART ? 'a Helm chart without --render' : unread.format.replace(/^A(?=n? )/, 'a'));
    if (paths[0] !== undefined) notRead(notes, `${unread.format} is not read: ${shortList(paths, 2)}`, unread.nextStep(paths[0]));
  }
}
