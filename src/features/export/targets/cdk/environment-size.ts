import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { taskCount } from '../../../../catalogue/aws-plan/small-environment.js';
import { call, choice, path, type Code, type Given } from './code.js';
import { camel } from '../../output/javascript.js';

/** A value that depends on the setting `small`. `config` is the path of the settings in the stack. */
export function bySize(config: 'config' | 'props.config', small: Given, designed: Given): Given {
  return small === designed ? designed : choice(path(`${config}.small`), small, designed);
}

export function hasTakeOverSetting({ services, databases, retirements }: RegionPlan): boolean {
  return services.some(({ takeOver }) => takeOver !== null) || databases.some(({ forwards }) => forwards) || retirements !== undefined;
}

/** The setting that makes a standby region take over. */
export function takesOver(region: RegionPlan): Code {
  return path(`config.takesOver.${camel(region.key)}`);
}

/** The number of tasks: `count`, or `grown` when the region takes over; at most one in a small environment. */
export function tasks(region: RegionPlan, count: number, grown: number | null): Given {
  const build = { small: path('config.small'), choice, least: (one: Given, other: Given) => call('Math.min', one, other) };
  return taskCount<Code>(build, takesOver(region), count, grown);
}
