import type { Behaviour } from '../../../contracts/behaviour.js';
import { unknown } from '../../../contracts/metrics/estimate.js';
import { server } from '../../../contracts/primitives/server.js';
import { managerMessages, measuredInRun } from '../alarms.js';

export const alertmanager: Behaviour<'alertmanager'> = {
  ...server,
  measure: (view, measured) => {
    const count = managerMessages(view, measured);
    return { pages: typeof count === 'string' ? unknown(count) : measuredInRun(count, 'messages about groups of alerts during the run') };
  },
};
