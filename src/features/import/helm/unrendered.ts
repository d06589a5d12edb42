import { isOperated } from '../containers/pods.js';
import { at, deep, entries, isFields, list, only, text } from '../data.js';
import { PRODUCTION, stagesIn } from '../deployments/stages.js';
import { folderOf, join, optionalText, type Disk, type Document } from '../input/disk.js';
import { filled, TEMPLATED, UNCERTAIN } from '../input/templates.js';
import { softwareOf } from '../kinds.js';
import { merged, parseValues } from './values.js';

/** The folder of the chart for a file of values: the nearest one above it, or the only one beside it or its folder. */
export function chartOf(file: string, folders: readonly string[]): string | undefined {
  const above = folders.filter((folder) => folder === '.' || file.startsWith(`${folder}/`)).sort((a, b) => b.length - a.length);
  return above[0] ?? only(folders.filter((folder) => [folderOf(file), folderOf(folderOf(file))].includes(folderOf(folder))));
}

/** A HelmRelease for each chart that has values for production. Such values tell most of a system without the templates. */
export function assumedReleases(
  charts: readonly string[],
  files: readonly string[],
  disk: Disk,
): (Document & { format: 'Kubernetes'; named: false })[] {
  const stageOf = stagesIn([]);
  const read = (path: string): unknown => parseValues(optionalText(disk, path) ?? '') ?? {};
  const found = files.filter(
    (path) => /values[^/]*(?:\/[^/]+)?\.ya?ml$/.test(path) && stageOf(path.split('/').slice(-2).join('/')) === PRODUCTION,
  );
  return [...Map.groupBy(found, (path) => chartOf(path, charts.map(folderOf)))].flatMap(([folder, [path]]) => {
    if (folder === undefined || path === undefined) return [];
    const chart = read(join(folder, 'Chart.yaml'));
    const name = text(chart, 'name');
    const all = merged(read(join(folder, 'values.yaml')), read(path));
    // The values of a subchart are no settings of the program of the chart.
    const subcharts = list(at(all, 'image') ? chart : {}, 'dependencies').map((each) => text(each, 'alias') || text(each, 'name'));
    const isOwn = ([key, own]: readonly [string, unknown]): boolean =>
      !subcharts.includes(key) || softwareOf(key) !== undefined || deep(own, 'replicas', 'replicaCount').length > 0;
    const values = Object.fromEntries(entries(all).filter(isOwn));
    if (name === '' || deep(values, 'image').length === 0) return [];
    const value = { apiVersion: 'v1', kind: 'HelmRelease', metadata: { name }, spec: { chart: { spec: { chart: name } }, values } };
    return [value, ...operatedIn(join(folder, 'templates'), name, disk)].map((each) => ({
      format: 'Kubernetes',
      named: false,
      path,
      value: each,
    }));
  });
}

/** A release of Flux has an API group. */
export function isAssumedRelease({ value }: Document): boolean {
  return text(value, 'kind') === 'HelmRelease' && text(value, 'apiVersion') === 'v1';
}

/** The stores of operators in the templates that begin without a condition. Values do not show them. */
function operatedIn(templates: string, chart: string, disk: Disk): unknown[] {
  return (disk.kind(templates) === 'folder' ? disk.list(templates) : []).flatMap(({ name, isLink }) => {
    const written = /\.ya?ml$/.test(name) && isLink !== true ? (optionalText(disk, join(templates, name)) ?? '') : '';
    const object = /^(?:---\s+)?apiVersion: \S+\./.test(written) ? parseValues(filled(written.replaceAll('\r', '')).content) : undefined;
    return isFields(object) && isOperated(object)
      ? { ...object, metadata: { name: `${chart}-${name.replace(/\.ya?ml$/, '')}` }, [UNCERTAIN]: TEMPLATED }
      : [];
  });
}
