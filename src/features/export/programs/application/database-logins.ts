// Decides which user each program has in an SQL database: one that the deployment creates, one that the owner creates, or the master user.
import { shortList } from '../../../../base/index.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { DatabasePlan, Dependency, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { shorten } from '../../../../catalogue/plan-parts/names.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { CLIENTS } from '../database-users/script.js';
import type { ProgramPlan } from './aws-endpoints.js';
import { variableName } from './contract.js';

type Choice =
  | { readonly is: 'generated' | 'own' }
  /** The secret of a database outside the export is an input, and can be that of any user. */
  | { readonly is: 'input' }
  | { readonly is: 'master'; readonly cause: keyof typeof MASTER_CAUSES };

const MASTER_CAUSES = {
  written: '',
  engine: ' The export generates no users for SQL Server, because a program must create its database there.',
  network: ' The export generates no users, because the task that creates them needs the NAT gateways of a program in its region.',
} as const;

interface Login {
  /** The source, if the program calls a follower. */
  readonly database: DatabasePlan;
  readonly choice: Choice;
  /** The ID of the program. */
  readonly program: string;
  readonly user: string;
  /** The variable of its password. */
  readonly secret: string;
}

/** MySQL allows 32 characters. The prefix avoids the names that engines reserve, that of the master user, and those of logins with IAM. */
function nameGeneratedUser({ origin }: ProgramPlan): string {
  return `user_${shorten(origin.variablePrefix, 27).replaceAll('-', '_')}`;
}

export function withDatabaseLogins(plan: Plan): Plan {
  const databases = new Map(plan.regions.flatMap((region) => withConnected(region).databases).map((each) => [each.origin.key, each]));
  // A follower has the users of its source.
  const sourceOf = (database: DatabasePlan): DatabasePlan => databases.get(database.follows?.key ?? '') ?? database;
  const families = Map.groupBy([...databases.values()], sourceOf);
  const logins: Login[] = [];
  const loggedIn = <P extends ProgramPlan>(caller: P): P => {
    const env = new Map(caller.program.env);
    const secrets = new Set(caller.program.secrets);
    const calls = caller.calls.map((call): Dependency => {
      const called = call.on === 'database' ? databases.get(call.key) : undefined;
      if (!called) return call;
      const database = sourceOf(called);
      const choice = chooseLogin(database, families.get(database) ?? [], plan);
      const prefix = called.origin.variablePrefix;
      const ownName = env.get(variableName(prefix, 'user')) ?? caller.origin.variablePrefix;
      const user = choice.is === 'generated' ? nameGeneratedUser(caller) : ownName;
      const secret = variableName(prefix, 'password');
      logins.push({ database, choice, program: caller.origin.component.replace(/@.*/, ''), user, secret });
      if (choice.is === 'generated') return { ...call, user: { database: database.origin.key, name: user } };
      if (choice.is !== 'own') return call;
      env.set(variableName(prefix, 'user'), user);
      secrets.add(secret);
      return { ...call, hasOwnLogin: true };
    });
    if (!calls.some(({ hasOwnLogin }) => hasOwnLogin)) return { ...caller, calls };
    return { ...caller, calls, program: { ...caller.program, env: [...env], secrets: [...secrets] } };
  };
  const withCallers = plan.regions.map((region): RegionPlan => ({
    ...region,
    services: region.services.map(loggedIn),
    managed: region.managed.map((each) => (each.is === 'function' ? loggedIn(each) : each)),
  }));
  const byDatabase = Map.groupBy(logins, ({ database }) => database.origin.key);
  const withUsers = (database: DatabasePlan): DatabasePlan => {
    const generated = (byDatabase.get(database.origin.key) ?? []).filter(({ choice }) => choice.is === 'generated');
    return generated.length > 0 ? { ...database, users: [...new Set(generated.map(({ user }) => user))].sort() } : database;
  };
  const regions = withCallers.map((region) => ({ ...region, databases: region.databases.map(withUsers) }));
  return { ...plan, regions, notes: [...plan.notes, ...[...byDatabase.values()].flatMap(describeLogins)] };
}

/** `family` has the database and its followers. A value that one of them states applies to all. */
function chooseLogin(database: DatabasePlan, family: readonly DatabasePlan[], { regions }: Plan): Choice {
  if (family.some(({ logins }) => logins === 'own')) return { is: 'own' };
  const region = regions.find(({ databases }) => databases.includes(database));
  if (!region) return { is: 'input' };
  if (family.some(({ logins }) => logins === 'master')) return { is: 'master', cause: 'written' };
  if (CLIENTS[database.engine] === null) return { is: 'master', cause: 'engine' };
  return region.hasNat || region.vpc === 'given' ? { is: 'generated' } : { is: 'master', cause: 'network' };
}

function describeLogins(logins: readonly Login[]): PlanNote[] {
  const [first] = logins;
  if (!first || first.choice.is === 'input') return [];
  const { choice } = first;
  const { component } = first.database.origin;
  const names = (field: 'program' | 'user' | 'secret'): string[] => [...new Set(logins.map((each) => `\`${each[field]}\``))];
  const recordAs = (value: string, message: string): PlanNote => ({
    component,
    message,
    sensitive: { name: 'users', value, effect: 'login', unrecorded: 'given' },
  });
  if (choice.is === 'generated') {
    const message =
      'Each program gets a user of its own in place of its present login. It may change all tables, but no users and no other database. To keep the master user, write `logins: master`.';
    return [recordAs('generated', message)];
  }
  const record = recordAs('given', 'Programs no longer log in with their generated users.');
  if (choice.is === 'master') {
    const message = `Its master user is the login of ${shortList(names('program'))}, and may change users and databases.${MASTER_CAUSES[choice.cause]}`;
    return [record, { component, message }];
  }
  const message = `Store a password for each caller in Secrets Manager, and set its ARN as the secret ${names('secret').join(' or ')}. Deploy the database before its callers, and create these users with their rights: ${names('user').join(', ')}.`;
  return [record, { component, message, warning: 'step' }];
}
