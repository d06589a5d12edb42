/** Quantities that the present model misses for one cause. The test fails for a miss that is not listed, and for a listed value that agrees. */
export const KNOWN_MISSES: readonly { readonly ids: readonly string[]; readonly cause: string }[] = [
  {
    ids: ['solr.read', 'solr.bulk'],
    cause: 'A read is faster than the default. `index` has one time for single documents and for batches, which lies between the two.',
  },
  {
    ids: ['spark.grouping'],
    cause: 'One `core_bandwidth` applies to read and to shuffled bytes. The grouping nearly doubled the work, and the model adds 20 %.',
  },
  {
    ids: ['spark.split'],
    cause: 'The model splits one block over both cores. The rest is probably the fixed time of a job, which it lacks.',
  },
  { ids: ['varnish.hit', 'varnish.miss'], cause: 'The default of a `web_server` is that of an application. Varnish has no engine.' },
  {
    ids: ['influxdb.batch', 'influxdb.point', 'influxdb.read', 'influxdb.query', 'influxdb.memory'],
    cause: 'The defaults follow a sizing guide for writes together with queries. Here, each operation runs alone on little data.',
  },
  {
    ids: ['influxdb.integerSize', 'influxdb.decimalSize'],
    cause: 'Compression depends on the values. The default lies between the two sizes.',
  },
  {
    ids: ['pgbackrest.backup', 'pgbackrest.restore'],
    cause:
      'On premises, a backup gets the speeds of a logical dump. pgBackRest compresses files, and its backup kept only about one core busy. Its restore builds no index, and is measured without the replay of the log.',
  },
  { ids: ['pgbackrest.stored'], cause: 'The model does not compress backups.' },
  {
    ids: ['pgbackrest.recent', 'pgbackrest.scattered'],
    cause:
      'This version copies each changed file in full, with the old and the new rows. `change` must be the share of those files, not of the rows.',
  },
  {
    ids: ['postgres.rows1', 'postgres.rows10'],
    cause: 'The fixed part of a batch is the default time of a write, which stands for a larger statement than this insert.',
  },
];
