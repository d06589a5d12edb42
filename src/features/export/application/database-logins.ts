// Decides which user each program has in an SQL database. No API of AWS creates such a user, so one of its own needs a manual step.
import { groupBy, shortList } from '../../../base/index.js';
import { withConnected } from '../../../catalogue/aws-resources/connected.js';
import type { DatabasePlan, Plan, RegionPlan } from '../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { ProgramPlan } from './aws-endpoints.js';
import { variableName } from './contract.js';

interface Login {
  readonly database: DatabasePlan;
  /** The ID of the program. */
  readonly program: string;
  readonly user: string;
  /** The variable of its password. */
  readonly secret: string;
}

/** Gives the callers of a database with `logins: own` a user and a secret in place of the master's. Names the others in a note. */
export function withDatabaseLogins(plan: Plan): Plan {
  const databases = new Map(plan.regions.flatMap((region) => withConnected(region).databases).map((each) => [each.origin.key, each]));
  // A follower has the users of its source.
  const sourceOf = (database: DatabasePlan): DatabasePlan => databases.get(database.follows?.key ?? '') ?? database;
  const own = new Set([...databases.values()].filter(({ hasOwnLogins }) => hasOwnLogins).map(sourceOf));
  const isOwn = (database: DatabasePlan): boolean => own.has(sourceOf(database));
  const logins: Login[] = [];
  const loggedIn = <P extends ProgramPlan>(caller: P): P => {
    const env = new Map(caller.program.env);
    const secrets = new Set(caller.program.secrets);
    const calls = caller.calls.map((call) => {
      const database = call.on === 'database' ? databases.get(call.key) : undefined;
      if (!database) return call;
      const prefix = database.origin.variablePrefix;
      const user = env.get(variableName(prefix, 'user')) ?? caller.origin.variablePrefix;
      const source = { ...sourceOf(database), hasOwnLogins: isOwn(database) };
      const secret = variableName(prefix, 'password');
      logins.push({ database: source, program: caller.origin.component.replace(/@.*/, ''), user, secret });
      if (!isOwn(database)) return call;
      env.set(variableName(prefix, 'user'), user);
      secrets.add(secret);
      return { ...call, hasOwnLogin: true };
    });
    if (!calls.some(({ hasOwnLogin }) => hasOwnLogin)) return caller;
    return { ...caller, calls, program: { ...caller.program, env: [...env], secrets: [...secrets] } };
  };
  const regions = plan.regions.map((region): RegionPlan => ({
    ...region,
    services: region.services.map(loggedIn),
    managed: region.managed.map((each) => (each.is === 'function' ? loggedIn(each) : each)),
  }));
  // The secret of a database outside the export is an input, and can be that of any user.
  const built = new Set(plan.regions.flatMap((region) => region.databases.map(({ origin }) => origin.key)));
  const named = logins.filter(({ database }) => database.hasOwnLogins || built.has(database.origin.key));
  const notes = [...groupBy(named, ({ database }) => database.origin.key).values()].flatMap(notesOn);
  return { ...plan, regions, notes: [...plan.notes, ...notes] };
}

function notesOn(logins: readonly Login[]): PlanNote[] {
  const [first] = logins;
  if (!first) return [];
  const { origin, hasOwnLogins } = first.database;
  const { component } = origin;
  const names = (field: 'program' | 'user' | 'secret'): string[] => [...new Set(logins.map((each) => `\`${each[field]}\``))];
  if (!hasOwnLogins) {
    const message = `Its master user is the login of ${shortList(names('program'))}, and may change any table. With \`logins: own\`, each program has a user whose rights you grant.`;
    return [{ component, message }];
  }
  const message = `Store a password for each caller in Secrets Manager, and set its ARN as the secret ${names('secret').join(' or ')}. Deploy the database before its callers, and create these users with their rights: ${names('user').join(', ')}.`;
  return [{ component, message, warning: 'step' }];
}
