import { password } from '../../../../modelling/container.js';
import type { GraphEngine } from '../engine.js';

export const neo4j: GraphEngine = {
  followerStep: 2,
  container: (_, key) => ({
    image: 'neo4j:5-community',
    environment: { NEO4J_AUTH: { ...password(key), after: 'neo4j/' } },
    account: { user: 'neo4j' },
    port: 7687,
    data: '/data',
  }),
  aws: { substitute: 'Neo4j is exported as Neptune, which supports openCypher and Bolt, but not all of Cypher and no Neo4j procedures.' },
};
