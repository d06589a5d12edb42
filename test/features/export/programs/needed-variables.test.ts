import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { exportOver } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';

const shop = (env: string, more = ''): string => `region eu "eu-west-1" {
  load_balancer entry
  app_server api { image: "shop/api:1"  env: { ${env} }  ${more} }
  sql_database db
  cache sessions
  message_queue tasks { runs_in: sessions }
  object_storage assets
}
users buyers { rate: 1/s }
flow buy { buyers -> entry -> api -> db: write  api -> sessions: read  api -> tasks: publish  api -> assets: write }`;

const DB = ['ADDRESS', 'DATABASE', 'HOSTS', 'PASSWORD', 'PORT', 'READ_ADDRESS', 'TLS', 'USER'].map((end) => `DB_${end}`);
const SESSIONS = ['SESSIONS_ADDRESS', 'SESSIONS_PASSWORD', 'SESSIONS_TLS'];
const ASSETS = ['ADDRESS', 'BUCKET', 'ENDPOINT', 'REGION', 'TLS'].map((end) => `ASSETS_${end}`);

function folder() {
  const files = new Map<string, string>();
  return {
    files,
    /** The variables that `main.tf` gives the programs, and the notes. */
    async exported(text: string, options: Parameters<typeof exportOver>[3] = {}) {
      const { notes } = (await exportOver(files, await design(text), 'terraform', options)).exported;
      const names = files.get('main.tf')!.match(/(?<=^ +|\{ |, )[A-Z][A-Z\d_]+(?= +=)/gm) ?? [];
      return { names: names.sort(), notes: notes.join('\n') };
    },
  };
}

const namesOf = async (text: string, start = /./): Promise<string[]> =>
  (await folder().exported(text)).names.filter((name) => start.test(name));

describe('In a new folder, a program gets', () => {
  test('each variable under one name', async () => {
    expect(await namesOf(shop(''))).toEqual([...ASSETS, ...DB, 'PORT', ...SESSIONS, 'TASKS_QUEUE']);
  });

  test('no variable that a reference replaces, and all those of other callees', async () => {
    expect(await namesOf(shop('URL: db.url, MEDIA: assets.bucket'))).toEqual(['MEDIA', 'PORT', ...SESSIONS, 'TASKS_QUEUE', 'URL']);
  });

  test.each([
    ['DB_HOST: db.host', ['DB_DATABASE', 'DB_HOST', 'DB_PASSWORD', 'DB_PORT', 'DB_USER']],
    ['PGPASSWORD: db.password', DB.filter((name) => name !== 'DB_PASSWORD')],
    ['URL: db.url, DB_ADDRESS: db.address, DB_TLS: db.tls', ['DB_ADDRESS', 'DB_TLS']],
  ])('the rest of its connection with `%s`', async (env, names) => {
    expect(await namesOf(shop(env), /^DB_/)).toEqual(names);
  });

  test('a variable that its command names', async () => {
    expect(await namesOf(shop('URL: db.url', 'command: ["sh", "-c", "wait-for $DB_ADDRESS && serve"]'), /^DB_/)).toEqual(['DB_ADDRESS']);
  });

  test('the address of read replicas that no reference names', async () => {
    const text = shop('URL: db.url').replace('sql_database db', '$& { replication_factor: 3  read_from: replicas }');
    expect(await namesOf(text, /^DB_/)).toEqual(['DB_READER_HOSTS', 'DB_READ_ADDRESS']);
  });

  test('the address of a cache when only its queue is mentioned', async () => {
    expect(await namesOf(shop('BROKER: tasks.url, QUEUE: tasks.queue'), /^(?:SESSIONS|TASKS)_/)).toEqual(SESSIONS);
  });

  test('the variables of telemetry', async () => {
    const text = `${shop('URL: db.url', 'instrument: [metrics]').replaceAll(/\bdb\b/g, 'metrics')}\nprometheus samples { in: eu }`;
    expect(await namesOf(text, /^METRICS_ADDRESS|^URL/)).toEqual(['URL']);
    expect(await namesOf(text, /^METRICS_PORT/)).toEqual(['METRICS_PORT']);
  });

  test('the hosts that the takeover script replaces', async () => {
    const text = `region east "us-east-1" { app_server api { env: { URL: db.url } }  sql_database db }  region west "us-west-2"
      users u { rate: 1/s }  flow f { u -> api -> db: write }
      disaster_recovery plan { primary: east  secondary: west  strategy: active_active }`;
    const { files, exported } = folder();
    const { names } = await exported(text);
    expect(files.get('take-over.sh')).toContain('DB_HOSTS=DB_READER_HOSTS');
    expect(names.filter((name) => name.endsWith('_HOSTS'))).toEqual(['DB_HOSTS', 'DB_READER_HOSTS']);
  });

  test('every variable as a stand-in', async () => {
    const architecture = await design(shop('URL: db.url').replace('image: "shop/api:1"', ''));
    const { files, kept } = exportArchitecture(architecture, 'terraform', null, { standIns: true });
    for (const name of [...DB, 'TASKS_2_QUEUE']) expect(files.find(({ path }) => path === 'main.tf')!.text).toContain(name);
    expect(kept!.variables).toEqual([]);
  });

  test('the secret of a database as a function', async () => {
    const text = 'function f { env: { HOST: db.host } }\nsql_database db\nf -> db';
    expect(await namesOf(text)).toEqual(['DB_CREDENTIALS_ARN', 'DB_DATABASE', 'DB_PORT', 'HOST']);
  });
});

describe('A deployed program', () => {
  test('loses variables after an edit of `env` with consent, and hears of it once', async () => {
    const { exported } = folder();
    await exported(shop(''));
    const { names, notes } = await exported(shop('URL: db.url'));
    expect(names.filter((name) => name.startsWith('DB_'))).toEqual([]);
    expect(notes).toMatch(/^api: It no longer gets `DB_\w+`.* This change is accepted/m);
    expect((await exported(shop('URL: db.url'))).notes).not.toContain('no longer gets');
  });

  test('gets them back when a reference goes', async () => {
    const { exported } = folder();
    await exported(shop('URL: db.url'));
    expect((await exported(shop(''))).names).toEqual(expect.arrayContaining(DB));
  });

  test('keeps the name of a variable when its callee is renamed', async () => {
    const { exported } = folder();
    const before = await exported(shop(''));
    expect((await exported(shop('').replaceAll('tasks', 'jobs').replaceAll('assets', 'media'))).names).toEqual(before.names);
  });
});
