import { shortList } from '../../../base/index.js';
import { list, text } from '../data.js';
import { folderOf, join, optionalText, readText, type Disk, type Rendered } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { parseYaml } from '../input/yaml.js';
import { LimitError } from '../limits.js';
import { withoutSecrets } from '../secrets/index.js';
import { ImportError, notRead, type Notes } from '../system.js';

/** The objects of a chart, or of a kustomization that no other one uses. */
export interface Overlay {
  readonly folder: string;
  readonly sources: readonly Source[];
  /** Notes the tool that rendered it, or the features that were not applied. */
  readonly report: (notes: Notes) => void;
}

/** The objects in the output of a tool, as sources of one file. */
function objectsOf(result: Rendered, path: string): Source[] | Exclude<Rendered, { output: string }> {
  if (!('output' in result)) return result;
  try {
    return parseYaml(result.output, path, true)
      .filter((value) => text(value, 'kind') !== '')
      .map((value) => ({ format: 'Kubernetes', path, value, named: false }));
  } catch (error) {
    if (!(error instanceof ImportError) || error instanceof LimitError) throw error;
    return { failure: 'failed', reason: 'the output is invalid YAML' };
  }
}

/** Notes a failure as an unreadable file too, so that an update does not drop the components. */
function reportFailure(notes: Notes, path: string, reason: string, nextStep: string): void {
  // A tool can quote a value, which is recognised only while it is whole.
  const problem = `${path} is not rendered: ${withoutSecrets(reason).slice(0, 300)}`;
  notRead(notes, problem, nextStep);
  notes.gaps.set(path, 'a file that is not rendered');
  notes.unreadable.push({ path, message: `${problem}; ${nextStep}` });
}

/** The objects of a kustomization from the real tool. When it may not run or fails, those of the declarative reader stay. */
export function builtOverlay(overlay: Overlay & { readonly path: string }, disk: Disk): Overlay {
  const { folder, path } = overlay;
  const result = disk.render?.({ tool: 'kustomize', folder });
  if (!result) return overlay;
  const objects = objectsOf(result, path);
  if (Array.isArray(objects))
    return { ...overlay, sources: objects, report: (notes) => notes.read.add('Kustomizations are built by the real tool') };
  const command = `\`kubectl kustomize ${folder} | spandrel import -\``;
  const nextStep = {
    missing: 'install one of them',
    failed: 'correct it, and import again',
    limit: `run ${command}`,
    refused: `if you trust it, run ${command} with the options that it needs`,
  }[objects.failure];
  return {
    ...overlay,
    report: (notes) => {
      reportFailure(notes, path, objects.reason, nextStep);
      overlay.report(notes);
    },
  };
}

/** The objects of a Helm chart with some files of values. */
export function renderedChart(chart: Source, values: readonly Source[], disk: Disk): Overlay {
  const folder = folderOf(chart.path);
  // Most charts start their names with that of the release, and do not repeat their own.
  const release = /[a-z\d](?:[a-z\d-]{0,50}[a-z\d])?/.exec(text(chart.value, 'name').toLowerCase())?.[0] ?? 'release';
  const result = disk.render?.({ tool: 'helm', folder, release, values: values.map(({ path }) => readText(disk, path)) });
  const options = values.map(({ path }) => ` -f ${path}`).join('');
  const pipe = `\`helm template ${folder}${options} | spandrel import -\``;
  if (!result || text(chart.value, 'type') === 'library') return { folder, sources: [], report: () => undefined };
  // An update notices a file that was emptied only if the import has opened it.
  for (const file of [join(folder, 'values.yaml'), ...filesIn(join(folder, 'templates'), disk)]) optionalText(disk, file);
  const objects = objectsOf(result, chart.path);
  if (Array.isArray(objects))
    return { folder, sources: objects, report: (notes) => notes.read.add(`Rendered by Helm: ${folder}${options}`) };
  const present = disk.kind(join(folder, 'charts')) === 'folder' ? disk.list(join(folder, 'charts')).map(({ name }) => name) : [];
  const missing = dependenciesOf(chart, disk).filter((name) => !present.some((each) => each === name || each.startsWith(`${name}-`)));
  const [reason, nextStep] =
    objects.failure === 'failed' && missing.length > 0
      ? [`it lacks the charts ${shortList(missing, 4)}`, `run \`helm dependency build ${folder}\`, and import again`]
      : [
          objects.reason,
          {
            missing: 'install Helm 3.16 or later',
            failed: `name a file with the values that it needs: \`spandrel import --render ${folder} my-values.yaml\``,
            limit: `run ${pipe}`,
            refused: `run ${pipe}`,
          }[objects.failure],
        ];
  return {
    folder,
    sources: [],
    report: (notes) => {
      reportFailure(notes, chart.path, reason, nextStep);
    },
  };
}

function filesIn(folder: string, disk: Disk): string[] {
  const items = disk.kind(folder) === 'folder' ? disk.list(folder) : [];
  return items.flatMap(({ name, isFolder }) => (isFolder ? filesIn(join(folder, name), disk) : join(folder, name)));
}

/** Charts of the first version list them in a file of their own. */
function dependenciesOf({ path, value }: Source, disk: Disk): string[] {
  const file = join(folderOf(path), 'requirements.yaml');
  return [value, ...parseYaml(optionalText(disk, file) ?? '', file)]
    .flatMap((each) => list(each, 'dependencies'))
    .map((each) => text(each, 'name'));
}
