// The options of a request: its files in their environments, each with a name of its own.
import type { Disk, LoadResult } from '../../../language/index.js';
import { MAX_OPTIONS } from '../../features/options/comparison.js';
import { variantText } from '../../model/index.js';
import { invalidDesign } from '../editable.js';
import { open, withUnsaved } from '../open.js';
import { Refusal } from '../refusal.js';
import { environmentsOf, knownPart, requireNames, requireVariant } from '../variants.js';
import type { OptionFile, OptionsRequest } from './request.js';

export interface OpenedOption extends Pick<LoadResult, 'architecture' | 'findings'> {
  readonly name: string;
  readonly file: OptionFile;
  readonly environment: string | null;
}

export async function openOptions(files: readonly OptionFile[], saved: Disk, request: OptionsRequest): Promise<OpenedOption[]> {
  const { environments = [], set = [] } = request;
  requireFewEnough(files.length);
  const disk = withUnsaved(saved, files);
  const bases: { file: OptionFile; loaded: LoadResult }[] = [];
  for (const file of files) bases.push({ file, loaded: await open({ uri: file.uri, text: file.text }, disk) });
  const [only] = bases.length === 1 ? bases : [];
  if (only && !only.loaded.architecture) throw invalidDesign(only.loaded.findings);
  const designs = bases.map(({ loaded }) => loaded.architecture);
  for (const variant of [{ set }, ...environments.map((environment) => ({ environment }))]) requireNames(variant, designs, null);

  const planned = bases.flatMap((base) => {
    const own = environmentsOf(base.loaded.architecture);
    const chosen = only && environments.length === 0 ? own : [...new Set(environments)].filter((each) => own.includes(each));
    // The base design is the other option of a single environment.
    const covered = chosen.length < (only ? 2 : 1) ? [null, ...chosen] : chosen;
    return covered.map((environment) => ({ ...base, environment }));
  });
  if (planned.length < 2) throw new Refusal('a comparison needs two options: name several files, or one with environments');
  requireFewEnough(planned.length);

  const options: OpenedOption[] = [];
  for (const { file, loaded, environment } of planned) {
    const label = file.name ?? shortName(file, files);
    const wanted = only ? (environment ?? label) : label + (environment === null ? '' : ` (${environment})`);
    const variant = knownPart({ set, ...(environment !== null && { environment }) }, loaded.architecture);
    const { architecture, findings } =
      variantText(variant) === '' ? loaded : requireVariant(await open({ uri: file.uri, text: file.text, variant }, disk), label);
    options.push({ name: unusedName(wanted, new Set(options.map(({ name }) => name))), file, environment, architecture, findings });
  }
  return options;
}

function requireFewEnough(count: number): void {
  if (count > MAX_OPTIONS) throw new Refusal(`a comparison has at most ${MAX_OPTIONS} options, and these are ${count}`);
}

function unusedName(wanted: string, taken: ReadonlySet<string>): string {
  let name = wanted;
  for (let count = 2; taken.has(name); count++) name = `${wanted} ${count}`;
  return name;
}

function shortName({ uri }: OptionFile, files: readonly OptionFile[]): string {
  const parts = uri.split('/');
  const endings = parts.map((_, index) => parts.slice(-1 - index).join('/'));
  const name = (endings.find((end) => files.every((each) => each.uri === uri || !each.uri.endsWith(`/${end}`))) ?? uri).replace(
    /\.arch$/,
    '',
  );
  try {
    return decodeURIComponent(name);
  } catch {
    // A percent sign that is no escape belongs to the name.
    return name;
  }
}
