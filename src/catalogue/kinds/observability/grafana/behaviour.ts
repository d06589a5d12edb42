import type { Behaviour } from '../../../contracts/behaviour.js';
import { known } from '../../../contracts/metrics/estimate.js';
import { server } from '../../../contracts/primitives/server.js';
import { queriesOf } from '../telemetry.js';
import { utilisationByItems } from '../telemetry-load.js';

export const grafana: Behaviour<'grafana'> = {
  ...server,
  measure: (view, measured) => {
    const queries = known(queriesOf(view), 'dashboards × panels / refresh');
    return { queries, ...utilisationByItems(view, measured, queries) };
  },
};
