import { AstUtils, UriUtils, type AstNode } from 'langium';
import { standbyId, type Environment, type WrittenProperty } from '../../src/model/index.js';
import { isComponent, isKindDeclaration, type Constant, type Document, type Override, type Path, type Property } from '../generated/ast.js';
import { isEntryFlow } from '../references/composites.js';
import { changesIn, environmentsIn, type EnvironmentBlock } from '../references/environments.js';
import { spanOf } from '../validation/report.js';
import type { ArchDocument } from '../workspace/imports.js';
import type { ComponentInstance } from './component-instance.js';
import type { ComponentIds, LoweringContext } from './lowering-context.js';
import type { Override as ConstantOverride } from './constants.js';
import { PLAN_KIND, standbyRegionIn } from '../references/standbys.js';
import { keyIn } from '../references/spellings.js';

/** A component by its id, a flow or a scenario. */
export interface Subject {
  readonly of: 'component' | 'flow' | 'scenario';
  readonly name: string;
}

/** The environments of a design. Blocks with the same name in several files are one environment. */
export function environmentsOf(documents: readonly ArchDocument[]): Environment[] {
  const found = new Map<string, Environment>();
  for (const block of documents.flatMap(({ parseResult }) => environmentsIn(parseResult.value))) {
    const { name } = block;
    if (name !== undefined) found.set(name, { name, title: block.title ?? found.get(name)?.title ?? null, source: spanOf(block) });
  }
  return [...found.values()];
}

/** The blocks of the chosen environment. The block of a file comes after those of its imports. */
function chosenBlocks({
  documents,
  variant,
  symbolProvider,
}: Pick<LoweringContext, 'documents' | 'variant' | 'symbolProvider'>): EnvironmentBlock[] {
  if (variant.environment === undefined) return [];
  const files = (document: ArchDocument): number => symbolProvider.of(document).documents.length;
  return documents
    .toSorted((a, b) => files(a) - files(b))
    .flatMap(({ parseResult }) => environmentsIn(parseResult.value).filter(({ name }) => name === variant.environment));
}

/** The values that the chosen environment gives to constants. A later one wins. */
export function assignedConstants(
  context: Pick<LoweringContext, 'documents' | 'variant' | 'symbolProvider' | 'report'>,
): ConstantOverride[] {
  const last = new Map<Constant, AstNode>();
  return chosenBlocks(context)
    .flatMap(changesIn)
    .flatMap((change) => {
      const constant = change.$type === 'Assignment' ? change.constant?.ref : undefined;
      if (change.$type !== 'Assignment' || !constant || !change.value) return [];
      checkSetOnce(constant.name ?? '', last.get(constant), change, context);
      last.set(constant, change);
      return { constant, value: change.value };
    });
}

/** Reports two statements of an environment that set the same value, unless the file of the second imports that of the first. */
function checkSetOnce(
  name: string,
  first: AstNode | undefined,
  second: AstNode,
  { report, symbolProvider }: Pick<LoweringContext, 'report' | 'symbolProvider'>,
): void {
  if (!first) return;
  const [earlier, later] = [AstUtils.getDocument<Document>(first), AstUtils.getDocument<Document>(second)];
  if (earlier !== later && symbolProvider.of(later).documents.includes(earlier)) return;
  const where = earlier === later ? 'twice' : `here and in ${UriUtils.basename(earlier.uri)}`;
  report.error('duplicate-property', `\`${name}\` is set ${where}`, second);
}

/** The part of a written property that names its environment. */
export function environmentOf({ $container }: Property): Pick<WrittenProperty, 'environment'> {
  const name = $container.$type === 'Override' && !isComponent($container.$container) ? $container.$container.name : undefined;
  return name === undefined ? {} : { environment: name };
}

/** A new value of a property, or its removal. */
type Setting = Override['properties' | 'removals'][number];

/** The changes that the chosen environment makes to statements, and those of recovery plans to their standbys. */
export class Overrides {
  /** The statements that the environment leaves out, each with its name after `without`. */
  readonly omissions: { readonly subject: Subject; readonly path: Path }[] = [];
  /** The overrides, each with the statement that it changes. */
  readonly overrides: { readonly subject: Subject; readonly node: Override }[] = [];
  private readonly settings = new Map<string, Map<string, Setting>>();

  constructor(
    private readonly context: LoweringContext,
    private readonly ids: Pick<ComponentIds, 'of'> & {
      readonly instances: readonly ComponentInstance[];
      get(id: string): ComponentInstance | undefined;
    },
  ) {
    for (const owner of ids.instances)
      for (const member of owner.node.members) if (member.$type === 'Override') this.addOfPlan(member, owner);
    for (const change of chosenBlocks(context).flatMap(changesIn)) {
      if (change.$type === 'Override') this.addOverride(change);
      if (change.$type !== 'Omission') continue;
      for (const path of change.targets) {
        const subject = this.subjectOf(path);
        if (subject) this.omissions.push({ subject, path });
      }
    }
  }

  /** True if the environment changes a property of a statement. */
  changes(of: Subject['of'], name: string): boolean {
    return this.settings.size > 0 && this.settings.has(`${of} ${name}`);
  }

  /** The properties of a component that overrides set or remove. */
  namesOf(component: string): Iterable<string> {
    return this.settings.get(`component ${component}`)?.keys() ?? [];
  }

  omits(of: Subject['of'], name: string | undefined): boolean {
    return this.omissions.some(({ subject }) => subject.of === of && subject.name === name);
  }

  /** The properties of a statement in the environment. `base` are those in its own body. */
  apply(of: Subject['of'], name: string, base: readonly Property[]): readonly Property[] {
    const settings = this.settings.size > 0 ? this.settings.get(`${of} ${name}`) : undefined;
    if (!settings) return base;
    return [
      ...base.filter(({ declaration }) => !settings.has(this.keyOf({ of, name }, declaration?.$refText ?? ''))),
      ...[...settings.values()].filter((each) => each.$type === 'Property'),
    ];
  }

  /** An override replaces a property in any spelling. */
  private keyOf({ of, name }: Subject, property: string): string {
    return of === 'component' ? keyIn(this.ids.get(name)?.kind, property) : property;
  }

  private addOfPlan(node: Override, { kind }: ComponentInstance): void {
    const { target } = node;
    if (!target?.target?.ref) return;
    let start = target;
    while (start.receiver?.receiver) start = start.receiver;
    if (!kind.standardKinds.includes(PLAN_KIND))
      this.context.report.error('wrong-target', 'Only an environment or a recovery plan can override properties', target);
    else if (standbyRegionIn(start) === undefined || !isComponent(target.target.ref))
      this.context.report.error(
        'wrong-target',
        'A recovery plan overrides only the components that it derives in its `secondary` region',
        target,
      );
    else this.addOverride(node);
  }

  private addOverride(node: Override): void {
    const subject = node.target && this.subjectOf(node.target);
    if (!subject) return;
    if (!isComponent(node.$container)) this.overrides.push({ subject, node });
    const key = `${subject.of} ${subject.name}`;
    const settings = this.settings.get(key) ?? new Map<string, Setting>();
    this.settings.set(key, settings);
    for (const setting of [...node.properties, ...node.removals]) {
      if (!setting.declaration) continue;
      const name = this.keyOf(subject, setting.declaration.$refText);
      const last = settings.get(name);
      // An environment can replace the value of a plan.
      const earlier = last?.$container.$container.$type === node.$container.$type ? last : undefined;
      // The check of all bodies reports a property that one body sets twice.
      if (earlier?.$container !== node || setting.$type === 'Removal') checkSetOnce(name, earlier, setting, this.context);
      settings.set(name, setting);
    }
  }

  /** The statement that a path names. Null for an unknown name, and after reporting an error. */
  private subjectOf(path: Path): Subject | null {
    const target = path.target?.ref;
    const refuse = (message: string): null => {
      this.context.report.error('wrong-target', message, path);
      return null;
    };
    if (!target) return null;
    if (target.$type === 'Scenario') return { of: 'scenario', name: target.name ?? '' };
    if (target.$type === 'Flow') {
      if (!isKindDeclaration(target.$container)) return { of: 'flow', name: target.name ?? '' };
      if (isEntryFlow(target))
        return refuse(`An environment cannot change the entry flow \`${target.name ?? ''}\`: change the flow that calls it`);
      const composite = path.receiver && this.ids.of(path.receiver, null);
      return composite === undefined ? null : { of: 'flow', name: `${composite}.${target.name ?? ''}` };
    }
    if (!isComponent(target) || path.index)
      return refuse(`An environment changes whole components: write \`${path.receiver?.$cstNode?.text ?? ''}\``);
    const name = this.ids.of(path, null);
    return name === undefined ? null : { of: 'component', name };
  }
}

/** The properties that the statement of a component and the environment set. */
export function statedPropertiesOf({ node, id, standby }: ComponentInstance, overrides: Overrides): readonly Property[] {
  const own = overrides.apply(
    'component',
    id,
    node.members.filter((member) => member.$type === 'Property'),
  );
  return standby === undefined ? own : overrides.apply('component', standbyId(standby, id), own);
}
