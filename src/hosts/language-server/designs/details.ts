import { foreignPropertiesOf } from '../../../catalogue/kinds/ignored-values.js';
import { ICONS } from '../../../catalogue/contracts/generated/icons.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import {
  inapplicableTo,
  isOfferedMetric,
  declarationAt,
  engineDefaultText,
  asWritten,
  ownName,
  ownPropertiesFirst,
  modelName,
  type Architecture,
  type Component,
  type KindDeclaration,
} from '../../../model/index.js';
import { idleText, isExactZero, provenance, withInterval } from '../../../features/report/index.js';
import type { Details, PaletteKind } from '../../../protocol/designs.js';
import { derivationOf } from '../../../catalogue/kinds/derived-defaults.js';
import { resolvedFactsOf } from '../../../catalogue/kinds/resolved-facts.js';
import { kindNamed } from '../../../catalogue/contracts/metrics/units.js';

/** The details of a component, which a panel shows beside the diagram. Null when there is no such component. */
export function detailsOf(architecture: Architecture, results: RunResults | null, id: string): Details | null {
  const component = declarationAt(architecture, id);
  if (!component) return null;
  const kind = architecture.catalogue.kinds.find(({ name }) => name === component.kind);
  const written = new Map(component.written.map(asWritten));
  const metrics = Object.entries((results?.components[id] ?? results?.systems?.[component.id])?.metrics ?? {});
  return {
    component: id,
    name: component.name,
    title: component.title,
    ...(component.about && { about: component.about }),
    kind: component.kind,
    doc: kind?.doc ?? '',
    partOf: architecture.components.find((each) => each.id === component.parent)?.kind ?? null,
    properties: propertiesOf(kind, written, component, architecture),
    metrics: metrics
      .filter(([name, metric]) => metric.value !== null && !metric.inapplicable && isOfferedMetric(name))
      .map(([name, metric]) => ({
        name,
        text: idleText(name, metric.value) ?? withInterval(metric, name),
        from: provenance(metric),
        isNothing: isExactZero(metric),
      })),
  };
}

/** The properties of a kind in the order of their declaration. Those in the text come first. */
function propertiesOf(
  kind: KindDeclaration | undefined,
  written: ReadonlyMap<string, string>,
  component: Component,
  architecture: Architecture,
): Details['properties'] {
  const omitted = resolvedFactsOf(component, architecture).filter(({ origin }) => origin !== 'written');
  const foreign = [...foreignPropertiesOf(component), ...inapplicableTo(component).properties.keys()].map((name) =>
    ownName(component, name),
  );
  const { lineage, properties: values, setByKind = [] } = component;
  const spelled = kind
    ? ownPropertiesFirst(kind).map((each) => kind.aliases.find(({ name }) => name === ownName(component, each.name)) ?? each)
    : [];
  const properties = spelled.filter(({ name }) => !foreign.includes(name) || written.has(name));
  const isDerived = (name: string): boolean =>
    !written.has(name) && !omitted.some(({ property }) => property === name) && derivationOf(component, name, architecture) !== null;
  const rows = properties.map(({ name, type, doc, defaultDoc, default: value }) => ({
    name,
    type,
    doc: name === modelName(lineage, name) ? doc : (defaultDoc ?? doc),
    written: written.get(name) ?? null,
    default:
      (name === 'time' && values.workload !== undefined) || isDerived(name)
        ? null
        : (omitted.find(({ property }) => property === name)?.text ??
          (setByKind.includes(name) ? undefined : engineDefaultText(lineage, values.engine, name)) ??
          value),
  }));
  return [...rows.filter((row) => row.written !== null), ...rows.filter((row) => row.written === null)];
}

/** The kinds that a new component can have: all that are not abstract. */
export function paletteOf(architecture: Architecture): readonly PaletteKind[] {
  return architecture.catalogue.kinds
    .filter((kind) => !kind.abstract && kindNamed(architecture, kind.name) === kind)
    .map(({ name, family, doc, lineage }) => ({
      name,
      family,
      icon: lineage.find((each) => ICONS.has(each)) ?? 'component',
      doc: firstSentence(doc),
    }));
}

function firstSentence(doc: string): string {
  return /^[\s\S]*?[.!?](?=\s|$)/.exec(doc)?.[0].replace(/\s+/g, ' ') ?? doc;
}

/** The flows in the text, which can be extended by a step. Connections outside of flows form another one, which has no position of its own. */
export function writtenFlows({ flows }: Architecture): readonly string[] {
  return flows
    .filter(
      ({ source, nameSource }) => source.start.character !== nameSource.start.character || source.start.line !== nameSource.start.line,
    )
    .map(({ name }) => name);
}
