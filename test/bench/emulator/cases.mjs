// The examples that are deployed. An edit is a file with a text and its replacement. `shows` finds the result of the edit in the state.

const hasTasks = (count) => (resource) => resource.type === 'aws_ecs_service' && resource.desired_count === count;

export const CASES = {
  first: { design: 'first.arch', region: 'us-east-1', edit: ['first.arch', 'replicas: 2', 'replicas: 5'], shows: hasTasks(5) },
  serverless: {
    design: 'serverless.arch',
    region: 'eu-west-1',
    edit: ['serverless.arch', 'function lend {', 'function lend { memory: 768MiB'],
    shows: (resource) => resource.memory_size === 768,
  },
  shop: { design: 'shop.arch', region: 'us-east-1', edit: ['shop.arch', 'replicas: 8', 'replicas: 11'], shows: hasTasks(11) },
  marketplace: {
    design: 'marketplace/marketplace.arch',
    region: 'eu-west-1',
    // In another order than the zones of the design.
    zones: ['eu-west-1c', 'eu-west-1a', 'eu-west-1b'],
    main: 'marketplace.tf',
    systems: ['fulfilment', 'checkout'],
    edit: ['marketplace/platform.arch', 'service_replicas = 3', 'service_replicas = 5'],
    shows: hasTasks(5),
  },
};

/** The cases for `--earlier`. The owner edits `file` of the earlier version, and `moved` after the adoption of modules. */
export const UPGRADES = {
  first: {
    ...CASES.first,
    ownerEdit: {
      file: 'data.tf',
      moved: 'modules/sql_database/main.tf',
      before: /(copy_tags_to_snapshot +=) true/g,
      after: '$1 false',
      shows: (resource) => resource.copy_tags_to_snapshot === false,
    },
  },
  serverless: {
    ...CASES.serverless,
    ownerEdit: {
      file: 'edge.tf',
      moved: 'modules/gateway/main.tf',
      before: /(auto_deploy +=) true/,
      after: '$1 false',
      shows: (resource) => resource.auto_deploy === false,
    },
  },
};

const REPLICA = 'replica, backups for 7 days';
const PRIMARY = 'primary, backups for 7 days';

/** The cases for `--aws`, with the resources of the surviving region before and after the takeover. */
export const TAKEOVERS = {
  standby: {
    design: 'standby.arch',
    failed: 'eu-west-1',
    survivor: 'eu-central-1',
    before: {
      aws_db_instance: ['replica, backups for 14 days'],
      aws_elasticache_replication_group: ['SECONDARY'],
      aws_efs_file_system: ['REPLICATING'],
      aws_appautoscaling_target: ['0 to 0'],
      aws_ecs_service: ['0 tasks write to eu-central-1'],
    },
    after: {
      aws_db_instance: ['primary, backups for 14 days'],
      aws_elasticache_replication_group: ['detached'],
      aws_efs_file_system: ['ENABLED'],
      aws_appautoscaling_target: ['2 to 6'],
      aws_ecs_service: ['3 tasks write to eu-central-1'],
    },
  },
  active: {
    design: 'active.arch',
    failed: 'us-east-1',
    survivor: 'us-west-2',
    before: {
      aws_db_instance: [REPLICA, REPLICA, REPLICA],
      aws_ecs_service: ['2 tasks write to us-east-1 us-east-1'],
      secret: ['us-east-1'],
      aws_lambda_function: ['writes to us-east-1 us-east-1'],
    },
    after: {
      aws_db_instance: [PRIMARY, PRIMARY, PRIMARY],
      aws_ecs_service: ['2 tasks write to us-west-2 us-west-2'],
      secret: ['us-west-2'],
      aws_lambda_function: ['writes to us-west-2 us-west-2'],
    },
  },
};
