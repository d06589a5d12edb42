// Applies a design with two regions, cuts off the first one, and runs the exported takeover with the AWS CLI.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { adaptCaches, useExample, valuesFor } from './deployment.mjs';
import { exportTerraform } from './export.mjs';
import { apply, ENDPOINT, plan, run } from './terraform.mjs';

const READS = /^(?:GET$|Describe|Get|List)/;
const STORES = ['aws_db_instance', 'aws_efs_file_system', 'aws_elasticache_replication_group'];

/** A proxy for moto that answers only for one region, which it reads from the signature. It lists all requests. */
async function outageOutside(survivor) {
  const requests = [];
  const server = http.createServer(async (request, response) => {
    const { method, headers, url } = request;
    const body = Buffer.concat(await request.toArray());
    const [, region, service] = /Credential=[^/]+\/\d+\/([^/]+)\/([^/]+)/.exec(headers.authorization) ?? [];
    const action = headers['x-amz-target']?.split('.').at(-1) ?? new URLSearchParams(String(body)).get('Action') ?? method;
    requests.push({ region, service, action });
    if (region !== survivor) response.writeHead(503).end();
    else
      http
        .request(ENDPOINT + url, { method, headers }, (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)))
        .end(body);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return { requests, endpoint: `http://127.0.0.1:${server.address().port}` };
}

/** The roles of the stores in a region, the tasks of its services, and the regions to which its programs write. */
async function observe(resources, region, ask) {
  const seen = {};
  const writesTo = (address) => address.match(/[\w-]+(?=\.rds\.)/g).join(' ');
  for (const each of resources.filter((resource) => resource.region === region)) {
    const note = (text) => (seen[each.type] = [...(seen[each.type] ?? []), text]);
    if (each.type === 'aws_db_instance') {
      const [instance] = (await ask('rds', 'describe-db-instances', '--db-instance-identifier', each.identifier)).DBInstances;
      note(`${instance.ReadReplicaSourceDBInstanceIdentifier ? 'replica' : 'primary'}, backups for ${instance.BackupRetentionPeriod} days`);
    } else if (each.type === 'aws_elasticache_replication_group') {
      const [group] = (await ask('elasticache', 'describe-replication-groups', '--replication-group-id', each.id)).ReplicationGroups;
      note(group.GlobalReplicationGroupInfo?.GlobalReplicationGroupMemberRole ?? 'detached');
    } else if (each.type === 'aws_efs_file_system') {
      const [files] = (await ask('efs', 'describe-file-systems', '--file-system-id', each.id)).FileSystems;
      note(files.FileSystemProtection.ReplicationOverwriteProtection);
    } else if (each.type === 'aws_appautoscaling_target') {
      const [target] = (await ask('application-autoscaling', 'describe-scalable-targets', '--service-namespace', 'ecs')).ScalableTargets;
      note(`${target.MinCapacity} to ${target.MaxCapacity}`);
    } else if (each.type === 'aws_ecs_service') {
      const [service] = (await ask('ecs', 'describe-services', '--cluster', each.cluster, '--services', each.name)).services;
      const { taskDefinition } = await ask('ecs', 'describe-task-definition', '--task-definition', service.taskDefinition);
      const address = taskDefinition.containerDefinitions[0].environment.find(({ name }) => name === 'DB_ADDRESS').value;
      note(`${service.desiredCount} tasks write to ${writesTo(address)}`);
      const url = taskDefinition.containerDefinitions[0].secrets.find(({ name }) => name === 'LEDGER');
      if (url) seen.secret = [writesTo((await ask('secretsmanager', 'get-secret-value', '--secret-id', url.valueFrom)).SecretString)];
    } else if (each.type === 'aws_lambda_function') {
      const { Environment } = await ask('lambda', 'get-function-configuration', '--function-name', each.function_name);
      note(`writes to ${writesTo(Environment.Variables.DB_ADDRESS)}`);
    }
  }
  return seen;
}

export async function takeOver({ design, failed, survivor, before, after }, { root, cli, aws, environment, report }) {
  const env = { ...environment, AWS_REGION: failed };
  const folder = path.join(root, 'terraform');
  fs.cpSync(path.join(import.meta.dirname, design), path.join(root, design));
  exportTerraform(cli, [design, '-o', folder, '--no-simulate'], root, env);
  adaptCaches(path.join(folder, 'modules/cache'));
  useExample(folder, 'terraform.tfvars');
  const { added, resources } = await apply(folder, env, valuesFor(folder, { monthly_budget: null }));
  report(`apply: ${added} added`);

  // The operator has only the script, and the failed region is the default one.
  const { requests, endpoint } = await outageOutside(survivor);
  const operator = { ...env, PATH: `${path.dirname(aws)}:${env.PATH}`, AWS_ENDPOINT_URL: endpoint, HTTP_PROXY: '', AWS_MAX_ATTEMPTS: '1' };
  fs.copyFileSync(path.join(folder, 'take-over.sh'), path.join(root, 'take-over.sh'));
  const ask = async (...args) => JSON.parse(await run(aws, [...args, '--region', survivor], root, operator));
  const changesOf = async (name, ...options) => {
    requests.length = 0;
    await run('sh', ['take-over.sh', 'west', 'prod', ...options], root, operator);
    assert.deepEqual([...new Set(requests.map(({ region }) => region))], [survivor]);
    const changes = requests.filter(({ action }) => !READS.test(action)).map(({ service, action }) => `${service} ${action}`);
    report(`${name}: ${requests.length} requests, all to ${survivor}; changes: ${changes.join(', ') || 'none'}`);
    return changes;
  };
  await assert.rejects(run(aws, ['sts', 'get-caller-identity'], root, operator), /503/, `${failed} still answers`);
  assert.deepEqual(await changesOf('check', '--check'), []);
  assert.deepEqual(await observe(resources, survivor, ask), before);
  await changesOf('takeover');
  assert.deepEqual(await observe(resources, survivor, ask), after);
  assert.deepEqual(await changesOf('second run'), []);

  // The first region is back, and the operator follows the README.
  fs.appendFileSync(path.join(folder, 'terraform.tfvars'), '\nwest_takes_over = true\n');
  const changes = await plan(folder, env, { refresh: true });
  const undoes = ({ type, change }) =>
    (STORES.includes(type) &&
      (change.actions.includes('delete') || change.actions.includes('create') || change.after.replicate_source_db)) ||
    (type === 'aws_efs_replication_configuration' && change.after) ||
    (type === 'aws_ecs_service' && change.after.desired_count < change.before.desired_count);
  assert.deepEqual(
    changes.filter(undoes).map(({ address }) => address),
    [],
  );
  report('plan afterwards: replaces no store, restores no replication and stops no task');
}
