/** The Lambda function that runs the script as a Fargate task, and waits for it. It reads no secret itself, and ignores a deletion. */
export const RUN_TASK = `const { ECS } = require('@aws-sdk/client-ecs');

const ecs = new ECS();
const pause = () => new Promise((resolve) => setTimeout(resolve, 5000));

function defineTask(settings, earlierUsers) {
  const { Hosts, UserNames, MasterSecrets, UserSecrets } = settings;
  const variables = {
    CLIENT: settings.Client,
    HOSTS: Hosts.join(' '),
    PORT: settings.Port,
    DATABASE: settings.Database,
    USERS: UserNames.join(' '),
    REMOVED: earlierUsers.filter((name) => !UserNames.includes(name)).join(' '),
  };
  const fieldsOf = (prefix, arns, fields) =>
    arns.flatMap((arn, index) =>
      fields.map((field) => ({ name: [prefix, index + 1, field.toUpperCase()].join('_'), valueFrom: arn + ':' + field + '::' })),
    );
  const options = { 'awslogs-group': settings.LogGroup, 'awslogs-region': settings.Region, 'awslogs-stream-prefix': 'users' };
  const container = {
    name: 'client',
    image: settings.Image,
    user: '65534',
    entryPoint: ['sh', '-c'],
    command: [settings.Script],
    environment: Object.entries(variables).map(([name, value]) => ({ name, value })),
    secrets: [...fieldsOf('MASTER', MasterSecrets, ['username', 'password']), ...fieldsOf('USER', UserSecrets, ['password'])],
    logConfiguration: { logDriver: 'awslogs', options },
  };
  return {
    family: settings.Cluster,
    requiresCompatibilities: ['FARGATE'],
    networkMode: 'awsvpc',
    cpu: '256',
    memory: '512',
    executionRoleArn: settings.ExecutionRole,
    containerDefinitions: [container],
  };
}

async function runOnce({ Cluster: cluster, Subnets: subnets, SecurityGroup }, taskDefinition, hasTime) {
  const networkConfiguration = { awsvpcConfiguration: { subnets, securityGroups: [SecurityGroup] } };
  const { tasks, failures } = await ecs.runTask({ cluster, taskDefinition, launchType: 'FARGATE', networkConfiguration });
  if (tasks.length === 0) throw new Error(failures[0].reason);
  const { taskArn } = tasks[0];
  while (hasTime()) {
    await pause();
    // A failed request must not start a second task beside this one.
    const task = await ecs.describeTasks({ cluster, tasks: [taskArn] }).then((found) => found.tasks[0], () => undefined);
    if (task?.lastStatus !== 'STOPPED') continue;
    const exitCode = task.containers[0]?.exitCode;
    if (exitCode === undefined) throw new Error(task.stoppedReason);
    return exitCode;
  }
  await ecs.stopTask({ cluster, task: taskArn });
  throw new Error('The task did not end in time.');
}

// New roles and the download of the image can fail at first. The exit code of the script is final.
async function findFailure({ ResourceProperties: settings, OldResourceProperties: earlier }, hasTime) {
  for (let attempt = 1; ; attempt++) {
    let arn;
    try {
      arn = (await ecs.registerTaskDefinition(defineTask(settings, earlier?.UserNames ?? []))).taskDefinition.taskDefinitionArn;
      const exitCode = await runOnce(settings, arn, hasTime);
      return exitCode === 0 ? undefined : 'The database users were not created. See the log group ' + settings.LogGroup + '.';
    } catch (error) {
      if (attempt === 6 || !hasTime()) return String(error).slice(0, 1000);
      await pause();
    } finally {
      if (arn) await ecs.deregisterTaskDefinition({ taskDefinition: arn }).catch(() => undefined);
    }
  }
}

exports.handler = async (event, context) => {
  const { StackId, RequestId, LogicalResourceId, RequestType } = event;
  const Reason = RequestType === 'Delete' ? undefined : await findFailure(event, () => context.getRemainingTimeInMillis() > 30000);
  const answer = { Status: Reason ? 'FAILED' : 'SUCCESS', Reason, PhysicalResourceId: 'users', StackId, RequestId, LogicalResourceId };
  await fetch(event.ResponseURL, { method: 'PUT', body: Buffer.from(JSON.stringify(answer)) });
};
`;
