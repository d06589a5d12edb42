import type { Architecture } from '../../../../model/index.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { viewAt, viewsOf } from '../../../../catalogue/contracts/view.js';
import { evaluatorOf, managerOf } from '../../../../catalogue/kinds/observability/alarms.js';
import { groupLabels } from '../../../../catalogue/kinds/observability/alert-groups.js';
import type { Configuration } from '../../programs/telemetry/site.js';
import { conditionsOf, type Condition } from '../../programs/telemetry/conditions.js';
import { missingDataRules } from './missing-data.js';
import { rulesOf, type TestedRule } from './rules.js';

/** The groups of alert rules that a server evaluates; all rules without a server. The first server has those of the expectations. */
export function ruleGroups(
  architecture: Architecture,
  server: ComponentView<'prometheus'> | undefined,
  jobs: readonly string[],
  note: (id: string, message: string) => void,
): [name: string, rules: TestedRule[]][] {
  const isOwn = (condition: Condition): boolean => {
    const alert = viewAt(architecture, condition.alert ?? undefined, 'alert');
    return !server || server.id === (alert ? evaluatorOf(alert, architecture) : viewsOf(architecture, 'prometheus')[0])?.id;
  };
  const ruled = conditionsOf(architecture)
    .filter(isOwn)
    .flatMap((condition) => {
      const rules = rulesOf(condition);
      if (!rules)
        note(
          condition.name,
          `No time series measures \`${condition.metric}\`${'system' in condition.labels ? ' of a system' : ''}, so there is no alert rule for \`${condition.text}\`.`,
        );
      return (rules ?? []).map((tested) => ({ condition, tested }));
    });
  return Object.entries({
    design: ruled.map(({ tested }) => tested),
    'missing-data': missingDataRules(
      jobs,
      ruled.map(({ condition }) => condition),
    ),
  }).filter(([, group]) => group.length > 0);
}

interface Route {
  readonly receiver: string;
  readonly matchers: readonly string[];
}

/** The receiver that must stay without an address. A configuration file cannot hold silences. */
const SILENCED = 'silenced-by-design';

/** The first matching route counts, so those of single alerts precede those of severities. */
function routesOf(
  architecture: Architecture,
  manager: ComponentView<'alertmanager'> | undefined,
  ruleOf: (alert: string) => string | undefined,
): Route[] {
  const route = (receiver: string, label: string, value: string): Route => ({ receiver, matchers: [`${label}=${JSON.stringify(value)}`] });
  const ofAlerts = viewsOf(architecture, 'alert').flatMap((alert) => {
    if (managerOf(evaluatorOf(alert, architecture), architecture)?.id !== manager?.id) return [];
    const receiver = manager?.silences?.includes(alert.id) ? SILENCED : alert.notify;
    if (receiver === undefined || receiver === (manager?.routes?.[alert.severity] ?? manager?.receiver)) return [];
    const name = ruleOf(alert.id);
    return name === undefined ? [] : route(receiver, 'alertname', name);
  });
  const ofSeverities = Object.entries(manager?.routes ?? {}).flatMap(([severity, receiver]) =>
    typeof receiver === 'string' ? route(receiver, 'severity', severity) : [],
  );
  return [...ofAlerts, ...ofSeverities];
}

/** Routes alerts to receivers. Receivers have names only; the user adds their addresses. */
export function alertmanagerConfig(
  architecture: Architecture,
  view: ComponentView<'alertmanager'> | undefined,
  note: (id: string, message: string) => void,
): Configuration {
  const conditions = conditionsOf(architecture);
  const seconds = (value: number | undefined, fallback: number): string => `${Math.max(1, Math.round(value ?? fallback))}s`;
  const defaultReceiver = view?.receiver ?? 'default';
  const ruleOf = (alert: string): string | undefined =>
    conditions.filter((each) => each.alert === alert).flatMap((each) => rulesOf(each) ?? [])[0]?.rule.alert;
  const routes = routesOf(architecture, view, ruleOf);
  const receivers = [...new Set([defaultReceiver, ...routes.map(({ receiver }) => receiver)])];
  const inhibited = Object.entries(view?.inhibit ?? {}).flatMap(([source, target]) => {
    const [from, to] = [ruleOf(source), ruleOf(target)];
    if (from !== undefined && to !== undefined)
      return [
        {
          source_matchers: [`alertname=${JSON.stringify(from)}`],
          target_matchers: [`alertname=${JSON.stringify(to)}`],
          ...(architecture.environment !== undefined && { equal: ['environment'] }),
        },
      ];
    note(view?.id ?? '', `\`${source}\` inhibits \`${target}\`, but not both have an alert rule, so there is no inhibition.`);
    return [];
  });
  const groups = groupLabels(view).filter((label) => /^[a-z_]\w*$/i.test(label));
  return {
    route: {
      receiver: defaultReceiver,
      // Environments can share an Alertmanager.
      group_by: architecture.environment === undefined ? groups : [...new Set([...groups, 'environment'])],
      group_wait: seconds(view?.group_wait, 30),
      group_interval: seconds(view?.group_interval, 300),
      repeat_interval: seconds(view?.repeat, 14_400),
      ...(routes.length > 0 && { routes }),
    },
    ...(inhibited.length > 0 ? { inhibit_rules: inhibited } : {}),
    receivers: receivers.map((name) => ({ name })),
  };
}
