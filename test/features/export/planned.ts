import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import type { Plan, RegionPlan } from '../../../src/catalogue/aws-resources/plan.js';
import { design } from './design.js';

export const planned = async (text: string): Promise<Plan> => plan(await design(text));
export const only = (of: Plan): RegionPlan => {
  const [region] = of.regions;
  if (!region || of.regions.length > 1) throw new Error(`${of.regions.length} regions`);
  return region;
};
export const notesOf = (of: Plan, component: string): string =>
  of.notes
    .filter((note) => note.component === component)
    .map(({ message }) => message)
    .join(' ');

/** A design for tests: users, a load balancer, a service and a database in one region. */
export function shop({ entry = '', web = '', db = '' }: { entry?: string; web?: string; db?: string }): string {
  return `
    region home "us-east-1" { zones: 3 }
    users visitors { rate: 80/s }
    load_balancer entry { in: home ${entry} }
    web_server web { in: home ${web} }
    sql_database db { in: home ${db} }
    visitors -> entry -> web -> db`;
}
