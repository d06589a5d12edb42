import type { SearchEngine } from '../engine.js';

export const solr: SearchEngine = {
  hasCoordinator: true,
  container: () => ({ image: 'solr:9', command: ['solr-precreate', 'app'], port: 8983, data: '/var/solr' }),
  aws: { unsupported: 'Solr is not exported, because AWS has no managed Solr. Use `engine: opensearch`, or run it yourself.' },
  kubernetes: 'Solr Operator',
  coverage: {
    version: 'Solr 9',
    modelled: [
      [
        'A shard holds 2,147,483,519 documents at most, the limit of Lucene.',
        {
          text: 'Elasticsearch, “Size your shards”',
          url: 'https://www.elastic.co/guide/en/elasticsearch/reference/current/size-your-shards.html',
        },
      ],
    ],
    notModelled: [
      'Soft and hard commits. `refresh_interval` stands for `autoSoftCommit`.',
      'The thread limit of Jetty, and the rate limiters. Write `queue`.',
      'The replica types TLOG and PULL, and ZooKeeper.',
    ],
  },
};
