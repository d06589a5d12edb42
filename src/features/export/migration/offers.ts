// The edits of a design that state a setting of an old folder.
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { unusedName } from '../../../catalogue/contracts/design-index.js';
import { fileName } from '../../../catalogue/plan-parts/names.js';
import type { Architecture, CallStep, Component, Span } from '../../../model/index.js';
import { callOptionsEdit, distinctWrittenCalls, type PropertyTexts } from '../../fixes/candidates/candidate-edit.js';
import { statementBeside } from '../../fixes/candidates/statement-text.js';
import type { MigrationStep } from './contract.js';

type Offer = Pick<MigrationStep, 'edit'>;

function describePlace({ file, start }: Span): string {
  return `${fileName(file)}:${start.line + 1}`;
}

export function offerProperty({ id, source, written }: Component, property: string, value: string): Offer {
  const present = written.find(({ name }) => name === property);
  if (present?.text === value) return {};
  const place = present ? `in place of its present value at ${describePlace(present.valueSource)}` : `at ${describePlace(source)}`;
  return {
    edit: { title: `write \`${property}: ${value}\` in \`${id}\`, ${place}`, changes: [{ change: 'set', component: id, property, value }] },
  };
}

/** The calls of all flows to a component. */
export function listCallsTo(design: Architecture, id: string): CallStep[] {
  return distinctWrittenCalls(design.flows.flatMap(callsIn).filter(({ to }) => to === id));
}

export function offerCallOptions(calls: readonly CallStep[], values: PropertyTexts): Offer {
  const [first] = calls;
  if (!first) return {};
  const options = Object.entries(values).map(([name, value]) => `${name}: ${value}`);
  const places = calls.map(({ source }) => describePlace(source)).join(' and ');
  const title = `write \`{ ${options.join(', ')} }\` after the call to \`${first.to}\` at ${places}`;
  return { edit: { title, changes: calls.flatMap((call) => callOptionsEdit(call, values).changes) } };
}

export function offerFirewall(design: Architecture, entry: Component): Offer {
  const name = unusedName(design, `${entry.name}_waf`);
  const statement = statementBeside(entry, 'waf', name, {});
  if (statement.change !== 'add') return {};
  const connection = `${name} -> ${entry.id}`;
  const title = `write the lines \`${statement.text}\` and \`${connection}\` after ${describePlace(entry.source)}`;
  return { edit: { title, changes: [{ ...statement, text: `${statement.text}\n${connection}` }] } };
}
