import type { SearchEngine } from '../engine.js';

export const solr: SearchEngine = {
  container: () => ({ image: 'solr:9', command: ['solr-precreate', 'app'], port: 8983, data: '/var/solr' }),
  aws: { unsupported: 'Solr is not exported, because AWS has no managed Solr. Use `engine: opensearch`, or run it yourself.' },
};
