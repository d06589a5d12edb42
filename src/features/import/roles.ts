import type { Duty, Role } from './system.js';
import { snakeCase } from './words.js';

/** The facts of a container that tell its role. */
export interface Signs {
  readonly name: string;
  readonly image?: string;
  readonly command?: readonly string[];
  /** True when it publishes a port. */
  readonly isPublished?: boolean;
  /** True when it is started again after it ends without an error. */
  readonly staysUp?: boolean;
  readonly hasTerminal?: boolean;
}

const word = (pattern: string): RegExp => new RegExp(`(?:^|_)(?:${pattern})(?:_|$)`);
const lastWord = (pattern: string): RegExp => new RegExp(`(?:^|_)(?:${pattern})(?:_\\d+)?$`);

const JOB_LIBRARY = word(
  'sidekiq|resque|rq|rqworker|celery|celeryd|celeryworker|bull|bullmq|huey|dramatiq|arq|asynq|horizon|queue_work|queue_listen',
);
const SERVER = word('gunicorn|uvicorn|daphne|uwsgi|puma|unicorn|runserver|serve|server|webserver|php_fpm|web|api');
const ONCE = 'migrate|migrator|migrations?|seed|seeder|createsuperuser|collectstatic|db_upgrade|upgrade_head|db_prepare|create_?buckets?';
const SCHEDULER = 'beat|celerybeat|scheduler|rqscheduler|cron|crond|supercronic|clock|clockwork|schedule_work|housekeeping|cleanup';
const CONTROLLER = 'controller|operator|reconciler|triggerer';

/** Words of a command, in the order in which they decide. */
const COMMANDS: readonly (readonly [RegExp, Role])[] = [
  [word('flower|celeryflower|rq_dashboard'), 'console'],
  [word(ONCE), 'once'],
  [word(SCHEDULER), 'scheduler'],
  [word('[a-z]*workers?|consumers?|consume|shoryuken|good_job|qcluster|jobs_work'), 'consumer'],
  [JOB_LIBRARY, 'consumer'],
  [word(CONTROLLER), 'controller'],
];
const NAMES: readonly (readonly [RegExp, Role])[] = [
  [word('pg_?bouncer|pgcat|odyssey'), 'pooler'],
  [lastWord('flower'), 'console'],
  [lastWord(`${ONCE}|init|setup|importer`), 'once'],
  [word('beat|celerybeat'), 'scheduler'],
  [lastWord(SCHEDULER), 'scheduler'],
  // A product can have the name of a job library, so the last word decides.
  [new RegExp(`^(?!.*_(?:web|api|frontend)$).*${JOB_LIBRARY.source}`), 'consumer'],
  [lastWord(CONTROLLER), 'controller'],
];
const CONSUMER_OPTION = /--(?:consumer-group|group[.-]id|auto-offset-reset)\b/;
const IDLE = /^(?:sleep (?:inf\w*|\d+\w?)|tail -f \/dev\/null|(?:\/bin\/)?(?:ba)?sh)$/i;
const SHELL_NAME = lastWord('tools?|toolbox|cli|shell|console|debug|utils?');
const SECONDS: Readonly<Record<string, number>> = { m: 60, h: 3600, d: 86_400 };

/** Undefined for a server, and when nothing tells the role. The command decides before the name. */
export function dutyOf({
  name,
  image = '',
  command = [],
  isPublished = false,
  staysUp = false,
  hasTerminal = false,
}: Signs): Duty | undefined {
  const line = command.join(' ').slice(0, 4096);
  const [, body = ''] = /\bwhile (?:true|:|\[ 1 \])[\s;]+do\s(.*)/s.exec(line) ?? [];
  const [sleep = '', pause = '0', unit = ''] = /\bsleep (\d{1,7})([smhd]?)/.exec(body) ?? [];
  if (Number(pause) > 0 && !isPublished) {
    const works = /\w/.test(body.replace(sleep, '').replace(/\bdone\b.*/s, ''));
    return works ? { role: 'scheduler', interval: Number(pause) * (SECONDS[unit] ?? 1) } : { role: 'console' };
  }
  // Commands before the last one wait and prepare.
  const main = line
    .split(/;|&&|\n| -- /)
    .map((each) => each.replace(/^\s*(?:\S*sh -\w+ )?["']?(?:exec )?|["']\s*$/g, '').trim())
    .findLast(Boolean);
  const ownName = snakeCase(name);
  if (!isPublished && (IDLE.test(main ?? '') ? !/;|&&/.test(line) : hasTerminal && SHELL_NAME.test(ownName))) return { role: 'console' };
  const words = wordsOf(main ?? '');
  const fits = (role: Role): boolean => role === 'console' || role === 'pooler' || !(isPublished || (role === 'once' && staysUp));
  const find = (table: typeof NAMES, written: string): Role | undefined =>
    table.find(([pattern, role]) => pattern.test(written) && fits(role))?.[1];
  // A word such as `api` can be a part of the path of a worker, so the last word that tells anything decides.
  const decisive = words.findLast((each) => SERVER.test(each) || find(COMMANDS, each) !== undefined);
  const byCommand = CONSUMER_OPTION.test(line) && !isPublished ? 'consumer' : find(COMMANDS, decisive ?? words.join('_'));
  if (byCommand === undefined && decisive !== undefined) return undefined;
  const role = byCommand ?? find(NAMES, ownName) ?? (find(NAMES, snakeCase(image)) === 'pooler' ? 'pooler' : undefined);
  return role && { role, hasJobs: role === 'consumer' && JOB_LIBRARY.test(`${words.join('_')}_${ownName}`) };
}

/** The program and the subcommands of a command, without folders, options and their values. */
function wordsOf(command: string): string[] {
  const all = command.split(/\s+/);
  return all
    .filter((each, index) => !/^-|=|:\/\//.test(each) && !/^-(?!m$)[^=]*$/.test(all[index - 1] ?? ''))
    .map((each) => snakeCase(each.replace(/^.*\/(?!(?:index|main)\.\w+$)/, '')));
}
