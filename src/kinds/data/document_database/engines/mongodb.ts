import type { DocumentEngine } from '../engine.js';

export const mongodb: DocumentEngine = {
  container: () => ({
    image: 'mongo:7',
    ready: ['mongosh', '--quiet', '--eval', "db.adminCommand('ping')"],
    port: 27017,
    metrics: {
      image: 'percona/mongodb_exporter:0.53.0',
      port: 9216,
      settings: (host) => ({ command: [`--mongodb.uri=mongodb://${host}:27017`, '--collector.diagnosticdata'] }),
    },
    data: '/data/db',
    notes: ['It is one server here.'],
  }),
  aws: { substitute: 'MongoDB is exported as DocumentDB, which supports most commands of MongoDB 5.0.' },
};
