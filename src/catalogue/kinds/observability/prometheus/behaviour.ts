import type { Behaviour } from '../../../contracts/behaviour.js';
import { derive, known } from '../../../contracts/metrics/estimate.js';
import { server } from '../../../contracts/primitives/server.js';
import { scrapedBy, seriesOf } from '../telemetry.js';
import { storedTelemetry, utilisationByQueries } from '../telemetry-load.js';

export const prometheus: Behaviour<'prometheus'> = {
  ...server,
  measure: (view, measured) => {
    const series = scrapedBy(view, measured.architecture).reduce((sum, each) => sum + seriesOf(each), 0);
    const memory = series * view.series_memory;
    const rate = memory > view.memory ? 0 : series / Math.max(0.001, view.scrape_interval);
    const samples = known(
      rate,
      memory > view.memory ? 'its series need more memory than it has, so it is killed' : 'series / scrape interval',
    );
    const bytes = derive('samples × size', [samples], (each) => each * view.sample_size);
    return {
      samples,
      active_series: known(series, 'series × replicas of the scraped components'),
      memory_used: known(memory, 'series × memory of a series'),
      ...storedTelemetry(bytes, 1, view.retention),
      ...utilisationByQueries(view, measured),
    };
  },
};
