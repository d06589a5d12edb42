// Lists the instances of all component statements. A composite gets an instance of each inner component of its kind.
import { memoiseByObject } from '../../src/base/index.js';
import { isComponent, isKindDeclaration, type Component, type KindDeclaration } from '../generated/ast.js';
import type { KindTable } from '../references/kinds.js';
import { CANNOT_CONTAIN } from '../references/well-known-kinds.js';
import { isSystemKind } from '../references/systems.js';
import { withArticle } from '../types/describe.js';
import { idPrefix, type Owner, type ComponentInstance } from './component-instance.js';
import type { LoweringContext } from './lowering-context.js';
import { isEmptyEnvironment } from '../references/environments.js';
import { isBoxKind } from '../references/drawn.js';
import { replacementFix } from '../validation/report.js';
import { isStandard } from '../workspace/library.js';

/** Maximum number of components after composites are expanded. Composites within composites multiply. */
const MAX_COMPONENTS = 100_000;

const isSystemTable = memoiseByObject(({ kind }: KindTable): boolean => isSystemKind(kind));

const isBoxTable = memoiseByObject(({ kind }: KindTable): boolean => isBoxKind(kind));

const nestedComponentsOf = memoiseByObject(({ members }: Component): readonly Component[] => members.filter(isComponent));

export class ComponentExpansion {
  /** In source order. A composite comes before its inner components. */
  readonly instances: ComponentInstance[] = [];
  readonly ofUnknownKind: Component[] = [];
  readonly byId = new Map<string, ComponentInstance>();
  /** False when a declared component is left out. */
  isComplete = true;

  constructor(private readonly context: LoweringContext) {
    for (const document of context.documents) {
      for (const element of document.parseResult.value.elements) if (element.$type === 'Component') this.add(element, null, null, []);
    }
  }

  private add(node: Component, parent: Owner, outer: ComponentInstance | null, expandedKinds: readonly KindDeclaration[]): void {
    const kind = node.kind?.ref;
    const id = idPrefix(parent) + (node.name ?? '');
    if (!kind && !parent) this.ofUnknownKind.push(node);
    if (!kind || node.name === undefined || this.byId.has(id)) {
      this.isComplete &&= isEmptyEnvironment(node);
      return;
    }
    if (this.instances.length >= MAX_COMPONENTS) {
      this.isComplete = false;
      this.context.report.error('too-many', `The architecture has more than ${MAX_COMPONENTS} components`, { node, property: 'name' });
      return;
    }
    const kindTable = this.context.kinds.of(kind);
    const nestedIn = outer?.isSystem ? outer.nestedIn : outer;
    const instance: ComponentInstance = {
      node,
      id,
      kind: kindTable,
      parent,
      nestedIn,
      outer,
      isSystem: isSystemTable(kindTable),
      isBox: isBoxTable(kindTable),
    };
    this.instances.push(instance);
    this.byId.set(instance.id, instance);
    if (kind.abstract) {
      const fitting = [...this.context.symbols.kinds()]
        .filter((each) => !each.abstract && this.context.kinds.is(each, kind))
        .flatMap(({ name }) => name ?? []);
      const hint = fitting.length > 0 ? `, for example \`${fitting.slice(0, 4).join('`, `')}\`` : '';
      const problem = `\`${kind.name ?? ''}\` is abstract: use a kind that extends it${hint}`;
      const isTag = kind.name === 'tag' && isStandard(kind);
      this.context.report.error('abstract-kind', isTag ? 'A tag is declared on a line of its own, outside of all braces' : problem, {
        node,
        property: 'kind',
      });
    }
    const members = nestedComponentsOf(node);
    const nested = members[0];
    if (nested && instance.kind.standardKinds.some((name) => CANNOT_CONTAIN.includes(name))) {
      this.context.report.error('wrong-kind', `\`${id}\` cannot contain components: it is ${withArticle(kind.name ?? '')}`, {
        node: nested,
        property: 'name',
      });
    }
    const [content] = [...members, ...(instance.isBox ? kindTable.components.values() : [])];
    if (content && instance.isBox) {
      const where = { node, property: 'kind' };
      const fixes = nested ? [replacementFix(where, 'system')] : [];
      this.context.report.error(
        'wrong-kind',
        `The box \`${id}\` cannot contain \`${content.name ?? ''}\`: a group is a \`system\``,
        where,
        ...fixes,
      );
    }
    // A kind that contains itself is reported at its declaration.
    if (expandedKinds.includes(kind)) return;
    for (const member of members) this.add(member, parent, instance, expandedKinds);
    for (const inner of instance.kind.components.values()) {
      // A nested inner component is added with the component around it.
      if (isKindDeclaration(inner.$container)) this.add(inner, instance, null, [...expandedKinds, kind]);
    }
  }
}
