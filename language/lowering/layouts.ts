import { levelInside, pinsIn, type Architecture, type Fields, type Layout, type View as LoweredView } from '../../src/model/index.js';
import { isView, type Property, type View } from '../generated/ast.js';
import type { Report } from '../validation/report.js';
import type { LoweringContext } from './lowering-context.js';

/** The properties that select the components of a view. */
const SELECTING: readonly string[] = ['include', 'exclude', 'neighbours'];

/** Moves the views with `arranges` to `layouts`, so that no list of views has them. */
export function withLayouts(architecture: Architecture, { document, report }: LoweringContext): Architecture {
  const statements = new Map(document.parseResult.value.elements.filter(isView).map((view) => [view.name, view]));
  const layouts: Layout[] = [];
  const views: LoweredView[] = [];
  for (const view of architecture.views) {
    const statement = statements.get(view.name);
    if (statement) checkPins(statement, report);
    const arranges = statement && propertyOf(statement, 'arranges');
    if (!arranges) views.push(view);
    const layout = arranges && layoutOf(view, statement);
    if (!layout) continue;
    for (const property of statement.properties.filter(({ declaration }) => SELECTING.includes(declaration?.$refText ?? '')))
      report.warning('no-effect', `\`${property.declaration?.$refText ?? ''}\` has no effect in a view with \`arranges\``, property);
    const first = layouts.find(({ level }) => level === layout.level);
    if (first) report.warning('no-effect', `The view \`${first.name}\` already arranges \`${layout.level}\``, arranges);
    else layouts.push(layout);
  }
  return { ...architecture, views, ...(layouts.length > 0 && { layouts }) };
}

export function propertyOf(view: View, name: string): Property | undefined {
  return view.properties.find(({ declaration }) => declaration?.$refText === name);
}

/** Null when an environment leaves out the system of the view. */
function layoutOf({ name, properties, source }: LoweredView, statement: View): Layout | null {
  const { arranges } = properties;
  const inside = typeof arranges === 'object' ? (arranges as Fields).frame : undefined;
  const level = typeof inside === 'string' ? levelInside(inside) : arranges;
  if (typeof level !== 'string') return null;
  const direction = propertyOf(statement, 'direction') ? (properties.direction as Layout['direction']) : null;
  return { name, level, direction, pins: pinsIn(properties), source };
}

/** The calls in the `pins` of a view, with the text that names their card. */
export function writtenPins(view: View): { readonly card: string; readonly call: NonNullable<Property['value']> }[] {
  const list = propertyOf(view, 'pins')?.value;
  return (list?.$type === 'List' ? list.items : []).map((call) => {
    const given = call.$type === 'Call' ? call.arguments : [];
    const card = given.find(({ parameter }) => parameter?.$refText === 'card') ?? given[0];
    return { card: card?.value?.$cstNode?.text ?? '', call };
  });
}

function checkPins(view: View, report: Report): void {
  const seen = new Set<string>();
  for (const { card, call } of writtenPins(view)) {
    if (seen.has(card)) report.warning('no-effect', `\`${card}\` is already pinned in this view`, call);
    seen.add(card);
  }
}
