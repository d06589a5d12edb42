import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { CONFIGURATION_FILE } from '../../../src/features/checks/configuration-file.js';
import { severitySetting, SEVERITY_SETTINGS } from '../../../src/features/checks/severities.js';
import { createSettingsCache, SETTINGS_SECTION } from '../../../src/hosts/language-server/confirmation/settings.js';
import archrc from '../../../syntaxes/archrc.schema.json' with { type: 'json' };

const root = path.resolve(import.meta.dirname, '../../..');
const { contributes } = manifest;
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const commands = contributes.commands.map((each) => each.command);

describe('the manifest', () => {
  test('the only event of activation beside those of the contributions is the panel', () => {
    expect(manifest.activationEvents).toEqual(['onWebviewPanel:arch.diagram']);
  });

  test('declared and registered commands are the same', () => {
    const code = read('src/hosts/vscode/main.ts') + read('src/hosts/vscode/desktop.ts');
    const registered = [...code.matchAll(/(?:command|documentCommand|fileCommand)\('(arch\.\w+)'/g)].map(([, id]) => id);
    expect(registered.sort()).toEqual([...commands].sort());
  });

  test('command titles follow the VS Code guidelines: a category, a verb first, no full stop', () => {
    for (const { category, title } of contributes.commands) {
      expect(category).toBe('Spandrel');
      expect(title).toMatch(
        /^(?:Show|Explain|Simulate|Stop|Open|Export to|Compare|New|Import|Calibrate from|Restart|Toggle|Choose|Copy|Present|Find|Find the)(?: [A-Z][\w ]*…?|…| k6…)$/,
      );
    }
  });

  test('the command palette shows commands only for an architecture, except those that create one', () => {
    const hidden = contributes.menus.commandPalette.map((entry) => entry.command);
    expect([...hidden, 'arch.new'].sort()).toEqual([...commands].sort());
    const shown = contributes.menus.commandPalette.filter(({ when }) => when !== 'false');
    expect(shown.length + 1).toBeLessThanOrEqual(12);
    expect(shown.map(({ command }) => command)).toEqual(
      expect.arrayContaining(['arch.runSimulation', 'arch.exportTerraform', 'arch.exportCdk']),
    );
    for (const { when } of shown.filter(({ command }) => command !== 'arch.import'))
      expect(when).toMatch(/editorLangId == arch|activeWebviewPanelId == 'arch.diagram'/);
  });

  test('a browser hides the commands that need a desktop, and explains them when they run', () => {
    const commandsOf = (file: string): unknown[] => [...read(file).matchAll(/ommand\('(arch\.\w+)'/g)].map(([, id]) => id);
    const desktop = commandsOf('src/hosts/vscode/desktop.ts');
    expect(commandsOf('src/hosts/vscode/browser.ts')).toEqual(desktop);
    const entries = Object.values<readonly { command: string; when?: string }[]>(contributes.menus).flat();
    for (const { command, when } of entries.filter((entry) => desktop.includes(entry.command)))
      expect(when, command).toMatch(/^\(!isWeb \|\| remoteName\)(?: &&|$)/);
  });

  test('menus and key bindings refer to existing commands', () => {
    const used = [...Object.values(contributes.menus).flat(), ...contributes.keybindings].map((entry) => entry.command);
    expect(used.filter((command) => !commands.includes(command))).toEqual([]);
  });

  test('the editor title has buttons for the diagram and for a simulation', () => {
    const buttons = contributes.menus['editor/title'].filter(
      ({ group, when }) => group === 'navigation' && when.startsWith('resourceLangId == arch'),
    );
    expect(buttons.map(({ command }) => command)).toEqual(['arch.showDiagramToSide', 'arch.runSimulation']);
  });

  test('every setting has a default and a description, and is used', async () => {
    const code = [
      'src/hosts/vscode/connection/server.ts',
      'src/hosts/vscode/results/runs.ts',
      'src/hosts/vscode/store-setting.ts',
      'src/hosts/vscode/export/export-choices.ts',
      'src/hosts/vscode/diagram/diagram-tab.ts',
      'src/hosts/vscode/panels/design-panels.ts',
      'src/hosts/vscode/review/change-lens.ts',
      'src/hosts/vscode/sharing/copy-link.ts',
      'src/hosts/vscode/markdown/markdown-preview.ts',
    ]
      .map((file) => read(file))
      .join('\n');
    for (const [name, setting] of Object.entries(contributes.configuration.properties)) {
      expect(setting, name).toHaveProperty('default');
      expect('description' in setting || 'markdownDescription' in setting, name).toBe(true);
      // The language server reads these settings for each file, and the client library reads the trace setting.
      if (name.startsWith('arch.checks.')) {
        expect(read('src/hosts/language-server/server.ts'), name).toContain(`'${name}'`);
        continue;
      }
      if (name === `${SETTINGS_SECTION}.background`) {
        expect(await createSettingsCache(() => Promise.resolve(null)).load('')).toMatchObject({ background: setting.default });
        continue;
      }
      if (name !== 'arch.trace.server')
        expect(code, name).toContain(`'${name.split('.').at(-1) ?? ''}'`.replace("'enabled'", "'inlayHints.enabled'"));
    }
  });

  test('all referenced files exist', () => {
    const language = contributes.languages.find(({ id }) => id === 'arch');
    const others = [...contributes.grammars, ...contributes.snippets].map((each) => each.path);
    const media = contributes.walkthroughs.flatMap((walkthrough) => walkthrough.steps.map((step) => step.media.svg));
    const files = [manifest.icon, language?.configuration, language?.icon?.light, language?.icon?.dark, ...others, ...media];
    expect(files.filter((file) => file === undefined || !existsSync(path.join(root, file)))).toEqual([]);
  });

  test('the schema of the configuration file allows comments and the same severities as the product', () => {
    expect(contributes.languages).toContainEqual({ id: 'jsonc', filenames: [CONFIGURATION_FILE] });
    expect(archrc).toMatchObject({ allowComments: true, allowTrailingCommas: true });
    const [listed, written] = archrc.properties.checks.properties.severity.additionalProperties.anyOf;
    expect(listed?.enum).toEqual(SEVERITY_SETTINGS);
    const values = [...SEVERITY_SETTINGS, 'OFF', 'Warning', 'eRRor', 'warn', 'offf', ' off'];
    const pattern = new RegExp(written?.pattern ?? '', 'u');
    expect(values.filter((value) => pattern.test(value))).toEqual(values.filter((value) => severitySetting(value) !== undefined));
  });

  test('the icon is a PNG with 256×256 pixels', () => {
    const icon = readFileSync(path.join(root, manifest.icon));
    expect(icon.subarray(1, 4).toString()).toBe('PNG');
    expect([icon.readUInt32BE(16), icon.readUInt32BE(20)]).toEqual([256, 256]);
  });

  test('the language configuration is valid JSON with valid regular expressions', () => {
    const text = read('syntaxes/language-configuration.json');
    const configuration = JSON.parse(text) as {
      wordPattern: string;
      onEnterRules: { beforeText: string }[];
      indentationRules: Record<string, string>;
    };
    const patterns = [
      configuration.wordPattern,
      ...configuration.onEnterRules.map((rule) => rule.beforeText),
      ...Object.values(configuration.indentationRules),
    ];
    for (const pattern of patterns) expect(() => new RegExp(pattern)).not.toThrow();
    const word = new RegExp(configuration.wordPattern, 'g');
    expect('rate: 12.5k/s load_balancer $40k/mo 99.95%'.match(word)).toEqual(['rate', '12.5k/s', 'load_balancer', '$40k/mo', '99.95%']);
  });

  test('the extension has no telemetry', () => {
    expect(JSON.stringify(manifest)).not.toMatch(/telemetry|aiKey|connectionString/i);
  });
});
