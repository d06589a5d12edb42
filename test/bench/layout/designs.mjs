// The designs of the layout benchmark: the examples, and generated systems with and without regions.
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../bundle.mjs';
import { estate } from '../estate.mjs';

const TEAMS = ['billing', 'cart', 'search', 'profile', 'media', 'orders', 'fraud', 'notify', 'ads', 'feed', 'chat', 'geo', 'tax', 'stock'];
const teamName = (index) => `${TEAMS[index % TEAMS.length]}${index < TEAMS.length ? '' : Math.floor(index / TEAMS.length) + 1}`;

/** Seeded random integers below a limit (the minimal standard generator of Park and Miller). */
function integers(seed) {
  let state = seed;
  return (limit) => (state = (state * 48_271) % 2_147_483_647) % limit;
}

/** Teams of six components whose names start with the team. Each team calls two others. */
function teams(count) {
  const below = integers(count);
  const text = ['users people { rate: 500/s }', 'load_balancer front'];
  for (let index = 0; index < count; index++) {
    const team = teamName(index);
    const others = new Set([0, 1].map(() => teamName((index + 1 + below(count - 1)) % count)));
    text.push(
      `app_server ${team}_api\napp_server ${team}_core\ncache ${team}_cache\nsql_database ${team}_db`,
      `message_queue ${team}_events\nworker ${team}_worker\nflow use_${team} {`,
      `people -> front -> ${team}_api -> ${team}_core -> ${team}_cache: read\n  on miss -> ${team}_db: read`,
      ...[...others].map((other) => `${team}_core -> ${other}_api`),
      `${team}_core ~> ${team}_events ~> ${team}_worker -> ${team}_db: write\n}`,
    );
  }
  return text.join('\n');
}

/** A tree of services with some shared callees, as an import gives it. The names have no common words. */
function services(count) {
  const below = integers(count);
  const name = (index) => `${teamName(index)}${index % 3 === 2 ? 'db' : 'service'}`;
  const callerOf = (index) => {
    const caller = below(Math.ceil(index / 2));
    return name(caller % 3 === 2 ? caller - 1 : caller);
  };
  const text = ['users people { rate: 10/s }', `people -> ${name(0)}`];
  for (let index = 0; index < count; index++) {
    text.push(`${index % 3 === 2 ? 'sql_database' : 'app_server'} ${name(index)}`);
    const callers = index === 0 ? [] : index % 4 === 0 ? [callerOf(index), callerOf(index)] : [callerOf(index)];
    text.push(...[...new Set(callers)].map((caller) => `${caller} -> ${name(index)}`));
  }
  return text.join('\n');
}

/** The text of each design by its name. */
export function designs() {
  const folder = path.join(root, 'examples');
  const examples = fs.readdirSync(folder).filter((file) => file.endsWith('.arch'));
  return new Map([
    ...examples.map((file) => [path.basename(file, '.arch'), fs.readFileSync(path.join(folder, file), 'utf8')]),
    ...[12, 20, 30, 60].map((count) => [`services-${count}`, services(count)]),
    ...[4, 10, 20, 33].map((count) => [`teams-${6 * count + 2}`, teams(count)]),
    ...[60, 200].map((count) => [`estate-${count}`, estate(count)]),
  ]);
}
