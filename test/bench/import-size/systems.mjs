// One system of any size in each format. Each team has two servers in a chain, a worker, a database and a Redis.

const teams = (size) => Array.from({ length: size / 5 }, (_, team) => team);

/** The workloads of a team. `name` gives the name of each one. */
function workloads(name) {
  const stores = { DATABASE_URL: `postgres://${name('db')}:5432/x`, REDIS_URL: `redis://${name('redis')}:6379` };
  return [
    { role: 'web', image: `acme/${name('web')}`, variables: { API_URL: `http://${name('api')}:80` }, uses: ['api'] },
    { role: 'api', image: `acme/${name('api')}`, variables: stores, uses: ['db', 'redis'] },
    { role: 'jobs', image: `acme/${name('api')}`, variables: stores, uses: ['db', 'redis'], command: ['sidekiq'] },
    { role: 'db', image: 'postgres:16', variables: {}, uses: [] },
    { role: 'redis', image: 'redis:7', variables: {}, uses: [] },
  ].map((each) => ({ ...each, name: name(each.role), uses: each.uses.map(name) }));
}

const numbered = (team) => workloads((role) => `${role}${team}`);
const all = (size) => teams(size).flatMap(numbered);
const links = (size) => all(size).flatMap(({ name, uses }) => uses.map((to) => [name, to]));
const isStore = ({ role }) => role === 'db' || role === 'redis';
const yaml = (documents) => documents.map((each) => `---\n${JSON.stringify(each).replaceAll('":', '": ')}\n`).join('');

function manifests(own, namespace) {
  const object = (apiVersion, kind, name, spec) => ({ apiVersion, kind, metadata: { name, namespace }, spec });
  return own.flatMap(({ role, name, image, variables, command }) => {
    const env = Object.entries(variables).map(([key, value]) => ({ name: key, value }));
    const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name, image, env, command }] } };
    const policy = {
      podSelector: { matchLabels: { app: name } },
      ingress: [{ from: [{ podSelector: { matchLabels: { app: own[0].name } } }] }],
    };
    return [
      object('apps/v1', 'Deployment', name, { template }),
      role === 'jobs' ? [] : object('v1', 'Service', name, { selector: { app: name } }),
      role === 'web' ? object('networking.k8s.io/v1', 'Ingress', name, { defaultBackend: { service: { name } } }) : [],
      role === 'api' ? object('autoscaling/v2', 'HorizontalPodAutoscaler', name, { scaleTargetRef: { name }, maxReplicas: 4 }) : [],
      role === 'api' ? object('networking.k8s.io/v1', 'NetworkPolicy', name, policy) : [],
    ].flat();
  });
}

function compose(own) {
  const services = own.map(({ role, name, image, variables, uses, command }) => {
    const fields = { image, command, environment: variables, depends_on: uses, ports: role === 'web' ? ['80:80'] : [] };
    return `  ${name}:\n    <<: *common\n${Object.entries(fields)
      .map(([key, value]) => (value ? `    ${key}: ${JSON.stringify(value)}\n` : ''))
      .join('')}`;
  });
  return `x-common: &common\n  restart: always\nservices:\n${services.join('')}`;
}

/** `blocks` has the type and the attributes of each kind of workload. */
function terraform(own, blocks) {
  const typeOf = (name) => (blocks[name.replace(/\d+$/, '')] ?? blocks.program)[0];
  return own
    .map(({ role, name, uses }) => {
      const [type, body] = blocks[role] ?? blocks.program;
      return `resource "${type}" "${name}" {\n${body(uses.map((to) => [`${to.toUpperCase()}_URL`, `${typeOf(to)}.${to}.id`]))}\n}\n`;
    })
    .join('');
}

const map = (variables) => `{ ${variables.map((each) => each.join(' = ')).join(', ')} }`;
const AWS = {
  db: ['aws_db_instance', () => 'engine = "postgres"'],
  redis: ['aws_elasticache_cluster', () => 'engine = "redis"'],
  program: ['aws_lambda_function', (variables) => `environment {\nvariables = ${map(variables)}\n}`],
};
const AZURE = {
  db: ['azurerm_postgresql_flexible_server', () => ''],
  redis: ['azurerm_redis_cache', () => ''],
  program: ['azurerm_linux_web_app', (variables) => `app_settings = ${map(variables)}`],
};
const GOOGLE = {
  db: ['google_sql_database_instance', () => 'database_version = "POSTGRES_16"'],
  redis: ['google_redis_instance', () => ''],
  program: ['google_cloudfunctions_function', (variables) => `environment_variables = ${map(variables)}`],
};

function samResource({ role, name, uses }) {
  if (isStore({ role })) return [name, { Type: role === 'db' ? 'AWS::RDS::DBInstance' : 'AWS::ElastiCache::CacheCluster' }];
  const Environment = { Variables: Object.fromEntries(uses.map((to) => [`${to.toUpperCase()}_URL`, { Ref: to }])) };
  return [name, { Type: 'AWS::Serverless::Function', Properties: { Environment, Events: role === 'web' ? { Get: { Type: 'Api' } } : {} } }];
}

function stateResource({ role, name, uses }) {
  const variables = Object.fromEntries(uses.map((to) => [`${to.toUpperCase()}_URL`, `arn:aws:x:${to}`]));
  const attributes = { arn: `arn:aws:x:${name}`, environment: [{ variables }] };
  return { mode: 'managed', type: (AWS[role] ?? AWS.program)[0], name, instances: [{ attributes }] };
}

function trace(team) {
  const spans = numbered(team).map(({ name }, index) => ({
    traceID: `t${team}`,
    spanID: name,
    operationName: 'GET /',
    processID: name,
    startTime: 1e15 + team * 1000 + index,
    duration: 100 - index * 10,
    tags: [{ key: 'span.kind', value: 'server' }],
    references: index === 0 ? [] : [{ refType: 'CHILD_OF', traceID: `t${team}`, spanID: `web${team}` }],
  }));
  return { traceID: `t${team}`, spans, processes: Object.fromEntries(spans.map(({ spanID }) => [spanID, { serviceName: spanID }])) };
}

const perTeam = (size, fileOf) => Object.fromEntries(teams(size).map(fileOf));
const inOneFile = (size) => yaml(teams(size).flatMap((team) => manifests(numbered(team))));

/** The files of the system for a number of workloads, by format. */
export const SYSTEMS = {
  Compose: (size) => ({ 'compose.yaml': compose(all(size)) }),
  'Compose with a project for each team': (size) => perTeam(size, (team) => [`team${team}/compose.yaml`, compose(numbered(team))]),
  Kubernetes: (size) => ({ 'all.yaml': inOneFile(size) }),
  'Kubernetes with a folder and a namespace for each team': (size) =>
    perTeam(size, (team) => [`team${team}/all.yaml`, yaml(manifests(numbered(team), `team${team}`))]),
  'Kustomize with two overlays': (size) => ({
    'base/all.yaml': inOneFile(size),
    'base/kustomization.yaml': 'resources: [all.yaml]',
    'prod/kustomization.yaml': 'resources: [../base]\nnamespace: prod',
    'dev/kustomization.yaml': 'resources: [../base]\nnamespace: dev',
  }),
  'Terraform for AWS': (size) => ({ 'main.tf': terraform(all(size), AWS) }),
  'Terraform with a root module for each team': (size) => perTeam(size, (team) => [`team${team}/main.tf`, terraform(numbered(team), AWS)]),
  'Terraform for Azure': (size) => ({ 'main.tf': terraform(all(size), AZURE) }),
  'Terraform for Google Cloud': (size) => ({ 'main.tf': terraform(all(size), GOOGLE) }),
  'Terraform state': (size) => ({ 'a.tfstate': { version: 4, terraform_version: '1.9.0', resources: all(size).map(stateResource) } }),
  SAM: (size) => ({ 'template.json': { Resources: Object.fromEntries(all(size).map(samResource)) } }),
  'CloudFormation with a stack for each team': (size) =>
    perTeam(size, (team) => [
      `team${team}.json`,
      {
        Parameters: { Size: { Default: 1 } },
        Resources: {
          ...Object.fromEntries(numbered(team).map(samResource)),
          Topic: { Type: 'AWS::SNS::Topic', Properties: { Name: { Ref: 'Size' }, Key: { 'Fn::ImportValue': 'key0' } } },
        },
        Outputs: { Key: { Value: 'a', Export: { Name: `key${team}` } } },
      },
    ]),
  Terragrunt: (size) => ({
    'modules/team/main.tf': terraform(workloads(String), AWS),
    ...perTeam(size, (team) => [`live/team${team}/terragrunt.hcl`, 'terraform { source = "../../modules/team" }']),
  }),
  'Serverless Framework': (size) => {
    const own = all(size).map((each) => [each, ...samResource(each)]);
    const functions = own.flatMap(([each, name, { Properties }]) =>
      isStore(each) ? [] : [[name, { handler: 'a.b', environment: Properties.Environment.Variables }]],
    );
    const Resources = Object.fromEntries(own.flatMap(([each, ...entry]) => (isStore(each) ? [entry] : [])));
    return {
      'serverless.yml': `service: all\nprovider:\n  name: aws\nfunctions: ${JSON.stringify(Object.fromEntries(functions))}\nresources: ${JSON.stringify({ Resources })}`,
    };
  },
  'Helm releases': (size) => ({
    'all.yaml': yaml(
      all(size).map(({ role, name, variables }) => ({
        apiVersion: 'helm.toolkit.fluxcd.io/v2',
        kind: 'HelmRelease',
        metadata: { name },
        spec: {
          chart: { spec: { chart: { db: 'postgresql', redis: 'redis' }[role] ?? name } },
          values: { fullnameOverride: name, env: variables },
        },
      })),
    ),
  }),
  Traces: (size) => ({ 'traces.json': { data: teams(size).map(trace) } }),
  'Service graph': (size) => ({ 'graph.json': { data: links(size).map(([parent, child]) => ({ parent, child, callCount: 10 })) } }),
  Structurizr: (size) => {
    const containers = all(size).map(({ name, uses }) => ({
      id: name,
      name,
      relationships: uses.map((to) => ({ sourceId: name, destinationId: to })),
    }));
    return { 'workspace.json': { model: { softwareSystems: [{ id: 'all', name: 'all', containers }] } } };
  },
};
