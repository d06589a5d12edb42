// Runs the commands of the guide to a first apply as they are printed, except those that need a running container.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { prepare, run } from './terraform.mjs';

const PAGE = fs.readFileSync(path.join(import.meta.dirname, '../../../docs/guides/first-apply.md'), 'utf8');
const blocksOf = (language) => [...PAGE.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\`$`, 'gm'))].map(([, text]) => text);

/** Terraform would ask before it destroys, and a refresh would show changes that AWS does not have. */
const UNATTENDED = { TF_CLI_ARGS_destroy: '-auto-approve -refresh=false', TF_CLI_ARGS_apply: '-parallelism=40', TF_CLI_ARGS: '-no-color' };

export async function followGuide(_, { root, cli, aws, environment, report }) {
  const folder = path.join(root, 'infra');
  const env = { ...environment, ...UNATTENDED, PATH: `${path.dirname(aws)}${path.delimiter}${environment.PATH}` };
  const shell = (script, cwd = folder) => run('sh', ['-ec', script], cwd, env);
  fs.mkdirSync(root);
  fs.writeFileSync(path.join(root, 'design.arch'), blocksOf('arch')[0]);
  await run(process.execPath, [cli, .../^\$ spandrel (.*)/.exec(blocksOf('console')[0])[1].split(' ')], root, env);
  prepare(folder);
  const [apply, check, logs, destroy, clean] = blocksOf('sh');
  report(/Apply complete.*/.exec(await shell(apply, root))[0]);

  const urls = await shell(`curl() { echo "$2"; }\n${check}`);
  assert.match(urls, /^https:\/\/[\w.-]+\/healthz\nhttps:\/\/[\w.-]+\/readyz\n$/);
  await shell(logs);
  // AWS creates these two groups itself.
  for (const [, name] of clean.matchAll(/--log-group-name (\S+)/g))
    await shell(`aws logs create-log-group --region us-east-1 --log-group-name ${name}`);

  report(/Destroy complete.*/.exec(await shell(destroy))[0]);
  const left = async (command, query) => JSON.parse(await shell(`aws ${command} --region us-east-1 --query '${query}'`));
  const snapshots = () => left('rds describe-db-snapshots --snapshot-type manual', 'DBSnapshots[].DBSnapshotIdentifier');
  assert.equal((await snapshots()).length, 1, 'The database has left no snapshot');
  await shell(clean);
  assert.deepEqual([await snapshots(), await left('logs describe-log-groups', 'logGroups[].logGroupName')], [[], []]);
  report('no snapshot and no log group is left');
}
