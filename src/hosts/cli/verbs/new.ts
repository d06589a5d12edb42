import { mkdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { SOURCE_VERSION, sourceOf } from '../../../features/diagram/index.js';
import { filesOf, type Template } from '../../../platform/files/templates.js';
import { createFile } from '../../../platform/files/write.js';
import { newerFormat } from '../../../model/index.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { errorText } from '../../../platform/files/error-text.js';
import { readInput } from '../input.js';
import { jsonText } from '../output/json.js';
import type { JsonFormats } from '../output/json-formats.js';
import { didYouMean } from '../../../api/did-you-mean.js';
import { TEMPLATES } from '../templates.js';
import type { Terminal } from '../output/terminal.js';
import { uninterrupted } from '../../../platform/files/uninterrupted.js';

export interface NewOptions {
  readonly format: string;
  readonly output?: string;
}

/** `spandrel new [TEMPLATE]`: creates a file from a template, or from the source in an SVG diagram. It never overwrites a file. */
export async function newFile(name: string | undefined, options: NewOptions, host: Host, terminal: Terminal): Promise<number> {
  const requested = name ?? 'first';
  const template = isDiagram(requested) ? await sourceTemplate(requested, host) : TEMPLATES.find((each) => each.name === requested);
  if (!template) {
    const names = TEMPLATES.map((each) => each.name);
    throw new CommandError(`there is no template ${requested}${didYouMean(requested, names)}; there are ${names.join(', ')}`);
  }
  const target = options.output ?? (template.imports ? template.name : `${template.name}.arch`);
  if (target === '-') {
    if (template.imports) throw new CommandError(`the template ${template.name} has several files; name a new folder with -o`);
    terminal.raw(template.text);
    return EXIT.fine;
  }
  try {
    await uninterrupted(() => create(template, path.resolve(host.cwd, target)));
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : null;
    if (code === 'ENOENT') throw new CommandError(`${target} cannot be written: its folder does not exist`);
    const exists = code === 'EEXIST';
    throw new CommandError(
      `${target} ${exists ? `exists and was not changed; choose another ${template.imports ? 'folder' : 'file'} with -o` : errorText(error)}`,
      exists ? EXIT.conflict : EXIT.usage,
    );
  }
  const file = template.imports ? path.join(target, `${template.name}.arch`) : target;
  if (options.format === 'json') terminal.raw(jsonText({ template: template.name, file } satisfies JsonFormats['new']));
  else {
    terminal.line(`✓ ${file}: ${template.title}`);
    terminal.note(`Next: spandrel check ${file}, spandrel solve ${file}, spandrel simulate ${file}`);
  }
  return EXIT.fine;
}

/** Creates the file of a template, or a new folder with all its files. A failure leaves nothing. */
async function create(template: Template, target: string): Promise<void> {
  if (!template.imports) return createFile(target, template.text);
  await mkdir(target);
  try {
    for (const [name, text] of filesOf(template)) await createFile(path.join(target, name), text);
  } catch (error) {
    await rm(target, { recursive: true, force: true });
    throw error;
  }
}

function isDiagram(name: string): boolean {
  return name.toLowerCase().endsWith('.svg');
}

async function sourceTemplate(diagram: string, host: Host): Promise<Template> {
  const source = sourceOf((await readInput(diagram, host)).text);
  if (!source)
    throw new CommandError(`${diagram} does not contain the text of a design; \`spandrel diagram --source\` writes an SVG that does`);
  const newer = newerFormat(diagram, source.version, SOURCE_VERSION);
  if (newer !== null) throw new CommandError(newer);
  // The diagram may come from another person, so it does not determine the name of the new file.
  return { name: path.basename(diagram).slice(0, -'.svg'.length), title: `the source of ${diagram}`, text: source.text };
}
