import { AstUtils, type AstNode } from 'langium';
import type { WrittenProperty } from '../../src/model/index.js';
import { isComponent, isKindDeclaration, isNameValue, isPath, type Component, type KindDeclaration, type Value } from '../generated/ast.js';
import type { KindTable } from '../references/kinds.js';
import { PLACE_PROPERTY } from '../references/placement.js';
import { SERVER_KIND } from '../references/well-known-kinds.js';
import type { Report } from '../validation/report.js';
import type { ComponentInstance } from './component-instance.js';

/** Checks the properties of composites against the bodies of their kinds. */
export class CompositeProperties {
  private readonly used = new Map<KindDeclaration, ReadonlySet<string>>();

  constructor(private readonly report: Report) {}

  /**
   * Reports properties that have no effect. A composite serves no requests itself. So a property of servers has an effect only where the
   * body of the composite's kind uses it.
   */
  check({ node, id, kind }: ComponentInstance, written: readonly WrittenProperty[]): void {
    const used = this.usedBy(kind);
    for (const { name, source } of written) {
      const owner = kind.properties.get(name)?.$container;
      if (name === PLACE_PROPERTY || owner?.name !== SERVER_KIND || used.has(name)) continue;
      this.report.warning(
        'composite-property',
        `\`${name}\` has no effect on the composite \`${id}\`: \`kind ${node.kind?.$refText ?? ''}\` passes it to none of its components`,
        source,
      );
    }
  }

  /** The properties that the body of a kind refers to. */
  private usedBy({ lineage, kind }: KindTable): ReadonlySet<string> {
    let known = this.used.get(kind);
    if (known) return known;
    const names = new Set<string>();
    for (const each of lineage.filter(({ members }) => members.some(isComponent))) {
      for (const node of AstUtils.streamAst(each)) {
        const target = isPath(node) ? node.target?.ref : undefined;
        if (target?.$type === 'PropertyDeclaration' && target.name !== undefined) names.add(target.name);
      }
    }
    this.used.set(kind, (known = names));
    return known;
  }
}

/** True if a default refers to another property or to an inner component. */
export function dependsOnComponent(value: Value): boolean {
  const isInnerName = (node: AstNode): boolean => {
    const target = isNameValue(node) ? node.path?.target?.ref : undefined;
    return target?.$type === 'PropertyDeclaration' || (isComponent(target) && isInner(target));
  };
  return AstUtils.streamAst(value).some(isInnerName);
}

/** True if a component belongs to the body of a kind. */
export function isInner(component: Component): boolean {
  let owner: Component | Component['$container'] = component.$container;
  while (isComponent(owner)) owner = owner.$container;
  return isKindDeclaration(owner);
}
