import type { SearchEngine } from '../engine.js';

export const elasticsearch: SearchEngine = {
  container: () => ({
    image: 'elasticsearch:8.19.20',
    environment: { 'discovery.type': 'single-node', 'xpack.security.enabled': 'false' },
    port: 9200,
    metrics: {
      image: 'quay.io/prometheuscommunity/elasticsearch-exporter:v1.11.0',
      port: 9114,
      settings: (host) => ({ command: [`--es.uri=http://${host}:9200`] }),
    },
    data: '/usr/share/elasticsearch/data',
  }),
  aws: { substitute: 'Elasticsearch is exported as OpenSearch, its fork. AWS has no managed Elasticsearch after version 7.10.' },
};
