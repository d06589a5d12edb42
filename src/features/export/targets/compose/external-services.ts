import { isKind } from '../../../../model/index.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { needsKey, needsUrl, OWN_AWS_LOGIN } from '../../../../catalogue/kinds/external/external_service/access.js';
import { explaining } from '../../../../catalogue/plan-parts/note.js';
import { addressOf, EXTERNAL_VARIABLES } from '../../../../catalogue/kinds/external/external_service/address.js';
import type { Workload } from '../../../../catalogue/plan/types.js';
import { variableName } from '../../programs/application/contract.js';
import type { Project } from './project.js';
import { settingText } from './services.js';

/** The addresses and the keys of the external services of a program. Those without a value are added to `.env`. */
export function externalVariables({ plan, secrets, note }: Project, { links }: Workload): Record<string, string> {
  const called = new Set(links.map(({ to }) => to.id));
  const variables: Record<string, string> = {};
  for (const { id, name, component } of plan.parts.values()) {
    if (!called.has(id) || !isKind(component, 'external_service')) continue;
    const view = viewOf<'external_service'>(component);
    const { url, notes } = addressOf(view);
    if (view.iam_actions) note(id, explaining(['iam_actions', 'iam_resources'], OWN_AWS_LOGIN), 'action');
    for (const message of notes) note(id, message);
    const address = variableName(name, EXTERNAL_VARIABLES.url);
    const key = variableName(name, EXTERNAL_VARIABLES.secret);
    if (needsUrl(view)) variables[address] = url === null ? settingText({ secret: address }) : `\${${address}:-${url}}`;
    if (needsUrl(view) && url === null) secrets.add(address);
    if (!needsKey(view)) continue;
    variables[key] = settingText({ secret: key });
    secrets.add(key);
  }
  return variables;
}
