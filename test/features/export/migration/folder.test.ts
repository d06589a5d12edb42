// The migration of a folder on disk: it happens once, and completely or not at all.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { UnreadableFolder } from '../../../../src/api/refusal.js';
import { exportArchitecture, MANIFEST } from '../../../../src/features/export/index.js';
import { exportOver, recordOf } from '../../../compatibility/upgrades/folders.js';
import { workspace } from '../../../hosts/cli/run.js';
import { design } from '../design.js';
import { FIELDS, listDropped, openOldFolder, writeOldManifest } from './old-folder.js';

const TEXT = 'users u { rate: 5/s }\napi_gateway door { api_type: rest }\nfunction fn\nflow f { route: "GET /a"  u -> door -> fn }\n';
const architecture = await design(TEXT);

function writeOldFolder(fields: object, rename = (text: string) => text): Map<string, string> {
  const { files: usual, kept } = exportArchitecture(architecture, 'cdk');
  const files = usual.map(({ path: name, text }) => ({ path: rename(name), text: rename(text) }));
  return new Map([...files.map((file) => [file.path, file.text] as const), [MANIFEST, writeOldManifest({ files, kept }, fields)]]);
}

test('The command names the line to write, and changes nothing without consent', async () => {
  const old = writeOldFolder({ ...FIELDS['0.6'], behaviour: ['door.payload_format=v2'], changes: ['`fn`: It changed.'] });
  const { spandrel, cwd } = workspace({
    'design.arch': TEXT,
    ...Object.fromEntries([...old].map(([name, text]) => [`out/${name}`, text])),
  });
  const read = (name: string): string => readFileSync(path.join(cwd, 'out', name), 'utf8');
  const command = 'export cdk design.arch -o out --no-simulate';
  const refused = await spandrel(command);
  expect([refused.exit, refused.err]).toEqual([2, expect.stringContaining('write `payload_format: v2` in `door`, at design.arch:2')]);
  for (const [name, text] of old) expect(read(name)).toBe(text);
  const accepted = await spandrel(`${command} --accept-change door`);
  expect([accepted.exit, accepted.err]).toEqual([4, expect.stringContaining('payload format 2.0')]);
  const manifest = read(MANIFEST);
  const { version, kept } = JSON.parse(manifest);
  expect([version, ['written', 'behaviour', 'contract', 'extras', 'sizes', 'changes'].filter((name) => name in kept)]).toEqual([2, []]);
  const second = await spandrel(command);
  expect([second.exit, read(MANIFEST)]).toEqual([4, manifest]);
  expect(second.err).not.toContain('payload format 2.0');
});

/** A folder whose writes fail after some have succeeded. */
class FailingFolder extends Map<string, string> {
  writes = Infinity;
  override set(name: string, text: string): this {
    if (name !== '.spandrel.lock' && this.writes-- <= 0) throw new Error('The disk is full.');
    return super.set(name, text);
  }
}

async function migrateInterrupted(old: ReadonlyMap<string, string>, exported = architecture): Promise<void> {
  const whole = new Map(old);
  await exportOver(whole, exported, 'cdk');
  let interruptions = 0;
  for (let writes = 0; ; writes += writes < 2 ? 1 : 17, interruptions++) {
    const files = new FailingFolder();
    for (const entry of old) files.set(...entry);
    files.writes = writes;
    if (await exportOver(files, exported, 'cdk').catch(() => null)) break;
    files.writes = Infinity;
    expect(await exportOver(files, exported, 'cdk')).toMatchObject({ isWritten: true });
    expect(new Map(files)).toEqual(whole);
  }
  expect(interruptions).toBeGreaterThan(2);
}

test('An interrupted migration of 0.1 completes at the next export', async () => {
  const record = recordOf('portal/0.1');
  await migrateInterrupted(new Map(Object.entries(record.cdk!)), await design(record.design, 'portal.arch'));
});

describe('A file with the prefix spandrel_', () => {
  const [USUAL, PREFIXED] = ['lib/constructs/gateway.ts', 'lib/constructs/spandrel_gateway.ts'];
  const writePrefixed = (): Map<string, string> => {
    const files = writeOldFolder(FIELDS['0.6'], (text) => text.replaceAll('constructs/gateway', 'constructs/spandrel_gateway'));
    return files.set(PREFIXED, `// Reviewed\n${files.get(PREFIXED)}`);
  };

  test('moves to its usual name with the edits of its owner', async () => {
    const files = writePrefixed();
    const edited = files.get(PREFIXED);
    const { exported, comparison } = await exportOver(files, architecture, 'cdk');
    expect([files.get(USUAL), files.has(PREFIXED), comparison.stale]).toEqual([edited, false, []]);
    expect(files.get('lib/app-stack.ts')).not.toContain('spandrel_');
    expect(listDropped(exported)).toContain('lose the prefix');
  });

  test("never replaces the owner's file of that name, also when it is forced", async () => {
    const files = writePrefixed().set(USUAL, '// Mine\n');
    const before = new Map(files);
    await expect(exportOver(files, architecture, 'cdk', { force: true })).rejects.toThrow(`rename ${USUAL} (for ${PREFIXED})`);
    expect(files).toEqual(before);
  });

  test('moves at the next export after an interruption', () => migrateInterrupted(writePrefixed()));
});

test('An own file with the name of an exported one is a conflict', async () => {
  const files = new Map([['cdk.json', '{ "mine": true }\n']]);
  expect(await exportOver(files, architecture, 'cdk')).toMatchObject({
    isWritten: false,
    comparison: { conflicts: [{ path: 'cdk.json', cause: 'foreign' }] },
  });
});

test('A damaged list of version 1 is refused with its name', async () => {
  const attempt = exportOver(writeOldFolder({ ...FIELDS['0.6'], extras: 'door=firewall' }), architecture, 'cdk');
  await expect(attempt).rejects.toThrow(UnreadableFolder);
  await expect(attempt).rejects.toThrow('`kept.extras`');
});

test('A design without anything to export leaves an old folder as it is', async () => {
  await expect(exportOver(writeOldFolder(FIELDS['0.6']), await design('users u'), 'cdk')).rejects.toThrow('stays as it is');
});

test.each([
  ['search_engine s { engine: opensearch }', {}],
  ['identity_provider s', {}],
  ['sql_database s  app_server web { env: { URL: s.url } }  web -> s', { plainPassword: false }],
  ['sql_database s { engine: mysql  version: "5.7.44-rds.20260624" }', { version: expect.stringMatching(/^8/) }],
])('The store of `%s` from 0.1 gets no setting that only a new one can have', async (text, expected) => {
  const { kept, losses } = await (await openOldFolder(text, { release: '0.1' }))();
  const [{ settings }] = kept!.stores!;
  expect(settings).toMatchObject(expected);
  expect([losses, settings.iamOnly, settings.ignoresCase]).toEqual([[], undefined, undefined]);
});

describe('A database of 0.1 with a read replica beside its standby', () => {
  const record = recordOf('portal/0.1');
  const exportText = async (text: string) =>
    (await exportOver(new Map(Object.entries(record.cdk!)), await design(text, 'portal.arch'), 'cdk')).exported;

  test('keeps the names of its first export without that replica', async () => {
    const { kept } = await exportText(record.design);
    expect(kept!.stores!.find(({ key }) => key === 'store')!.settings.layout).toBe('replicated');
  });

  test('loses no data by the edit that keeps the replica', async () => {
    const exported = await exportText(record.design.replace('replicas: 1  backup', 'replication_factor: 3  backup'));
    expect([exported.losses, listDropped(exported)]).toEqual([[], expect.not.stringContaining('read replicas')]);
  });
});

test('A file system that 0.1 built empty in a standby region does not become a replica', async () => {
  const text = `region east "us-east-1" { app_server web  file_storage files  web -> files }  region west "us-west-2"
    disaster_recovery plan { strategy: warm_standby  primary: east  secondary: west }`;
  const sourcesOf = async (release: '0.1' | '0.6') =>
    (await (await openOldFolder(text, { release }))()).kept!.stores!.flatMap(({ settings }) => settings.source ?? []);
  expect([await sourcesOf('0.1'), await sourcesOf('0.6')]).toEqual([[], ['files']]);
});

describe('A folder of 0.6', () => {
  const record = recordOf('0.6');
  const library = design(record.design, 'library.arch');

  test.each(['terraform', 'modules'] as const)('refuses the manifest of a new folder, also when it is forced: %s', async (name) => {
    const empty = new Map<string, string>();
    await exportOver(empty, await library, 'terraform');
    const files = new Map(Object.entries(record[name]!)).set(MANIFEST, empty.get(MANIFEST)!);
    await expect(exportOver(files, await library, 'terraform', { force: true })).rejects.toThrow(
      /does not fit.*version of Spandrel that wrote/,
    );
  });

  test.each([
    ['terraform.tfvars', 'tags = { a = "}" }\n  name_prefix = "acme"\n'],
    ['terraform.tfvars.json', '{"tags":{"vpc":"a"},"name_prefix":"acme"}'],
  ])('is refused while %s has a value that would replace its stores', async (name, text) => {
    const files = new Map(Object.entries(record.modules!)).set(name, text);
    const before = new Map(files);
    await expect(exportOver(files, await library, 'terraform')).rejects.toThrow(`${name} sets name_prefix, which`);
    expect(files).toEqual(before);
  });

  test('takes other values, and names the new address of its network', async () => {
    const values = '# name_prefix = "acme"\nkms_key = null\ntags = {\n  vpc = "name_prefix = 1"\n}\n';
    const files = new Map(Object.entries(record.modules!)).set('terraform.tfvars', values);
    await exportOver(files, await library, 'terraform');
    expect(files.get('README.md')).toContain('write `local.network`');
  });

  test('names the deployment that the CDK needs before a database gets users', async () => {
    const { exported } = await exportOver(new Map(Object.entries(record.cdk!)), await library, 'cdk');
    expect(listDropped(exported)).toMatch(/^titles: .*defaultCrossStackReferences=both/m);
  });
});

test('A deleted file is written again, beside an edited README only if it is no code', async () => {
  const files = new Map<string, string>();
  await exportOver(files, architecture, 'terraform');
  files.delete('outputs.tf');
  expect((await exportOver(files, architecture, 'terraform')).isWritten).toBe(true);
  files.set('README.md', `${files.get('README.md')}\nOurs.\n`).delete('backend.tf.example');
  expect((await exportOver(files, architecture, 'terraform')).isWritten).toBe(true);
});
