import { renderedChart, type Overlay } from '../containers/rendered.js';
import { chartOf } from '../helm/unrendered.js';
import { folderOf, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';

/** A chart with some files of values. */
interface Release extends Overlay {
  readonly platform: 'kubernetes';
  readonly paths: readonly string[];
  readonly stage: string | undefined;
}

/** Each Helm chart is a part with the named files of values. Without any, it is also a part with each environment's file in its folder. */
export function chartParts(
  sources: readonly Source[],
  named: readonly Source[],
  stageOf: (path: string) => string | undefined,
  disk: Disk,
): Release[] {
  const valuesIn = (some: readonly Source[]): Source[] => some.filter(({ format }) => format === 'Helm values');
  const charts = sources.filter(({ format }) => format === 'Helm chart');
  const folders = charts.map(({ path }) => folderOf(path));
  const ownerOf = ({ path }: Source): Source | undefined => charts[folders.indexOf(chartOf(path, folders) ?? '')];
  return charts.flatMap((chart) => {
    const folder = folderOf(chart.path);
    const release = (values: readonly Source[], stage: string | undefined, paths: readonly string[]): Release => ({
      ...renderedChart(chart, values, disk),
      platform: 'kubernetes',
      paths,
      stage,
    });
    const own = valuesIn(named).filter((file) => (ownerOf(file) ?? chart) === chart);
    const stage = stageOf(folder);
    const variants = valuesIn(own.length > 0 ? [] : sources).filter(
      (file) => ownerOf(file) === chart && ![undefined, stage, 'test'].includes(stageOf(file.path)),
    );
    return [release(own, stage, [folder]), ...variants.map((file) => release([file], stageOf(file.path), [folder, file.path]))];
  });
}
