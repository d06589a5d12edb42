import { describe, expect, test } from 'vitest';
import { memoise } from '../../../src/base/index.js';
import { collisions } from '../../../src/features/export/output/paths.js';
import { EXPORT_TARGETS, exportArchitecture, isSafePath, type ExportTarget } from '../../../src/features/export/index.js';
import { built } from './built/index.js';
import { design, example } from './design.js';
import { archString, HOSTILE } from './output/hostile.js';
import { syntaxErrors } from './targets/cdk/typescript.js';

const exportedAgain = async (name: string, target: ExportTarget): Promise<ReadonlyMap<string, string>> =>
  new Map(exportArchitecture(await example(name), target).files.map(({ path, text }) => [path, text]));
const exported = memoise((name: string, target: ExportTarget) => `${name} ${target}`, exportedAgain, Infinity);

describe('The shop', () => {
  test('is exported as a Terraform root module', async () => {
    const paths = [...(await exported('shop.arch', 'terraform')).keys()];
    expect(paths.filter((path) => !path.startsWith('modules/'))).toEqual([
      'terraform.tf',
      'providers.tf',
      'locals.tf',
      'variables.tf',
      'unexposed.tf',
      'main.tf',
      'edge.tf',
      'data.tf',
      'observability.tf',
      'outputs.tf',
      'terraform.tfvars.example',
      'tests/design.tftest.hcl',
      'backend.tf.example',
      'database-users.yaml',
      '.gitignore',
      '.gitattributes',
      'README.md',
    ]);
    expect(paths.flatMap((path) => /^modules\/(\w+)\/main/.exec(path)?.[1] ?? []).sort()).toEqual([
      'access_logs',
      'alarms',
      'cache',
      'cluster',
      'database_group',
      'database_users',
      'dns',
      'existing_network',
      'firewall',
      'load_balancer',
      'network',
      'security_group',
      'service',
      'shared',
      'sql_database',
    ]);
  });

  test('is exported as a CDK project', async () => {
    expect([...(await exported('shop.arch', 'cdk')).keys()]).toMatchInlineSnapshot(`
      [
        "package.json",
        "cdk.json",
        "tsconfig.json",
        "bin/app.ts",
        "lib/stacks.ts",
        "lib/config.ts",
        "lib/tags.ts",
        "lib/names-stack.ts",
        "lib/network-stack.ts",
        "lib/data-stack.ts",
        "lib/app-stack.ts",
        "lib/constructs/account.ts",
        "lib/constructs/alarms.ts",
        "lib/constructs/budget.ts",
        "lib/constructs/cache.ts",
        "lib/constructs/cluster.ts",
        "lib/constructs/copied-secret.ts",
        "lib/constructs/database.ts",
        "lib/constructs/database-basics.ts",
        "lib/constructs/database-logs.ts",
        "lib/constructs/database-users.ts",
        "lib/constructs/existing.ts",
        "lib/constructs/firewall.ts",
        "lib/constructs/listeners.ts",
        "lib/constructs/load-balancer.ts",
        "lib/constructs/log-bucket.ts",
        "lib/constructs/managed.ts",
        "lib/constructs/network.ts",
        "lib/constructs/program.ts",
        "lib/constructs/service.ts",
        "lib/constructs/settings.ts",
        "lib/constructs/sidecars.ts",
        "lib/constructs/watch.ts",
        "lib/constructs/zone.ts",
        "test/stacks.test.ts",
        ".gitignore",
        "database-users.yaml",
        ".gitattributes",
        "README.md",
      ]
    `);
  });

  test.each(EXPORT_TARGETS)('has a reproducible export: %s', async (target) => {
    expect(await exportedAgain('shop.arch', target)).toEqual(await exported('shop.arch', target));
  });

  test('has notes on unsupported properties, each with its component', async () => {
    const { notes } = exportArchitecture(await example('shop.arch'), 'terraform');
    expect(notes).toContain('web: `validate_requests` is up to the application in the container.');
    expect(notes.every((note) => /^\w+: [A-Z`].*\.$/.test(note))).toBe(true);
  });

  test('has a README with the resources and the source file of each component', async () => {
    const readme = (await exported('shop.arch', 'terraform')).get('README.md') ?? '';
    expect(readme).toMatch(/\| `orders` Orders \| `sql_database` \| shop\.arch \| RDS for PostgreSQL: 4 shards, each .* \|/);
    expect(readme).toMatch(/^- `orders`: `module\.orders`/m);
    for (const component of (await example('shop.arch')).components) expect(readme).toContain(`| \`${component.id}\``);
  });

  test.each([
    ['terraform', /^# api \(app_server\), shop\.arch$/m],
    ['cdk', /^ +\/\/ api \(app_server\), shop\.arch$/m],
  ] as const)('has a comment with the component above its resources: %s', async (target, comment) => {
    expect([...(await exported('shop.arch', target)).values()].join('\n')).toMatch(comment);
  });
});

describe.each(['shop.arch', 'first.arch'])('%s as CDK', { tags: 'release' }, (name) => {
  test('has the format of Prettier', async () => {
    const { format } = await import('prettier');
    for (const [path, text] of await exported(name, 'cdk')) {
      const parser = path.endsWith('.ts')
        ? 'typescript'
        : path === 'package.json'
          ? 'json-stringify'
          : path.endsWith('.json')
            ? 'json'
            : null;
      if (parser) expect(text, path).toBe(await format(text, { parser, printWidth: 120, singleQuote: true, trailingComma: 'all' }));
    }
  });
});

/** A design with hostile text in every place that accepts text. */
function hostileDesign(text: string): string {
  const string = archString(text);
  return `
    architecture hostile ${string}
    region constructor ${string} { owner: ${string} }
    users __proto__ ${string} { rate: 1/s }
    dns toString ${string} { targets: [valueOf] health_check: { path: ${string} } }
    load_balancer valueOf ${string} { in: constructor health_check: { path: ${string} } owner: ${string} tags: { __proto__: ${string}, constructor: ${string}, Name: ${string} } }
    web_server default ${string} { in: constructor instance: ${string} tls: terminate }
    app_server hasOwnProperty ${string} { in: constructor }
    app_server class ${string} { in: constructor }
    cache a_1 ${string} { in: constructor instance: ${string} content: new replicas: 2 }
    cache a1 ${string} { in: constructor engine: memcached }
    dataset new ${string} { objects: 1k }
    sql_database nul ${string} { in: constructor version: ${string} instance: ${string} holds: new replicas: 1 shards: 2 }
    flow prototype ${string} { __proto__ -> toString -> valueOf -> default -> hasOwnProperty -> class -> a_1: read on miss -> nul }
    flow main ${string} { __proto__ -> toString -> valueOf -> class -> a1 }`;
}

describe('A design with hostile text', () => {
  test.each(HOSTILE.filter((text) => text.length < 300))('is exported completely, to safe paths: %j', async (text) => {
    const architecture = await design(hostileDesign(text));
    for (const target of EXPORT_TARGETS) {
      const { files } = exportArchitecture(architecture, target);
      const paths = files.map(({ path }) => path);
      expect(paths.every(isSafePath)).toBe(true);
      expect(collisions(paths)).toEqual([]);
      for (const { path, text: written } of files.filter(({ isLibrary }) => !isLibrary)) {
        expect(written.endsWith('\n') || written === '', path).toBe(true);
        expect(written.replaceAll('\n', ''), path).not.toMatch(/[\p{Cc}\u2028\u2029\u202a-\u202e]/u);
        if (path.endsWith('.ts')) expect(syntaxErrors(written)).toEqual([]);
        if (path.endsWith('.json')) expect(() => JSON.parse(written) as unknown).not.toThrow();
        if (path.endsWith('.md')) expect(written).not.toMatch(/<[a-z/!]/i);
      }
    }
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  });

  test('is exported with all its components', async () => {
    const terraform = built(exportArchitecture(await design(hostileDesign('${x}')), 'terraform')).text();
    for (const type of [
      'aws_vpc',
      'aws_lb',
      'aws_ecs_service',
      'aws_elasticache_replication_group',
      'aws_elasticache_cluster',
      'aws_db_instance',
    ]) {
      expect(terraform).toContain(`resource "${type}"`);
    }
    expect(terraform.match(/^resource "aws_ecs_service"/gm)).toHaveLength(3);
  });
});
