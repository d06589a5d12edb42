import { CstUtils, type AstNode, type CstNode, type LangiumDocument, type LeafCstNode } from 'langium';
import type { HoverProvider } from 'langium/lsp';
import { type Hover, type HoverParams } from 'vscode-languageserver';
import { oneLine } from '../../src/base/index.js';
import { inapplicableText, formatQuantity, parseQuantity } from '../../src/model/index.js';
import type { CapacityHover, CapacitySubject } from '../context.js';
import {
  isExpectation,
  isKindDeclaration,
  isProperty,
  isQuantity,
  isRemoval,
  isScenario,
  isPath,
  type Component,
  type Constant,
  type Expectation,
  type NamedType,
  type PropertyDeclaration,
  type Quantity,
} from '../generated/ast.js';
import { aboutText } from './about-text.js';
import { isOperator } from '../parser/operators.js';
import type { ArchLanguageServices } from './all-services.js';
import type { ArchDocument } from '../workspace/imports.js';
import { isLibrary } from '../workspace/library.js';
import { PARTIAL_NOTE, shownDesignOf } from './shown-design.js';
import { block, code, doc, sections } from './markdown.js';
import { BASE_UNITS, calculationHover, constantHover } from './constant-hover.js';
import { ownerOfEndpoint, subjectOf, componentIdOf } from './subjects.js';
import { defaultClassHover } from './default-class.js';
import { KEYWORDS } from './keywords.js';
import { latencyLink } from './latency-link.js';
import { rehearseLink } from './rehearse-link.js';
import { textHover } from './known-texts.js';
import { valueHover } from './value-hover.js';
import { hintOfExpectation } from './expectation-hints.js';
import { engineDefaultIn } from '../lowering/engine-defaults.js';
import { isPart } from '../workspace/designs.js';
import { notImportedHint } from './parts.js';
import { isEndpoint } from '../references/endpoints.js';
import { defaultText, keyIn, sharedSetting } from '../references/spellings.js';
import { inapplicableIn } from '../references/inapplicable-words.js';
import { isRelationArrow } from '../parser/arrows.js';

/** Describes the name at the mouse pointer: its declaration, its documentation and its metrics. */
export class ArchHover implements HoverProvider {
  constructor(private readonly services: ArchLanguageServices) {}

  async getHoverContent(document: LangiumDocument, { position }: HoverParams): Promise<Hover | undefined> {
    const root = document.parseResult.value.$cstNode;
    if (!root) return undefined;
    const offset = document.textDocument.offsetAt(position);
    const known = textHover(root, offset, document, this.services);
    if (known) return known;
    const leaf =
      CstUtils.findDeclarationNodeAtOffset(root, offset, this.services.parser.GrammarConfig.nameRegexp) ?? operatorAt(root, offset);
    const quantity = quantityAt(root, offset);
    const own = quantity ? this.quantityText(quantity) : leaf ? await this.leaf(leaf, document as ArchDocument) : null;
    const result = leaf && (quantity ?? own === null) ? calculationHover(leaf.astNode, document as ArchDocument, this.services) : null;
    const node = quantity ?? leaf?.astNode;
    const figures = node ? valueHover(node, document as ArchDocument, this.services) : null;
    const text = result === null && figures === null ? own : sections(own, result, figures);
    const range = quantity?.$cstNode?.range ?? leaf?.range;
    if (text === null || range === undefined) return undefined;
    const value = sections(text, leaf ? await defaultClassHover(leaf, this.services) : null);
    return { contents: { kind: 'markdown', value }, range };
  }

  private async leaf(leaf: LeafCstNode, document: ArchDocument): Promise<string | null> {
    const [declaration] = this.services.references.References.findDeclarations(leaf);
    const text = declaration ? await this.declaration(declaration, leaf, document) : this.keyword(leaf, document);
    if (text === null) return null;
    // The links come first, so that they are in sight without scrolling.
    const capacity = isScenario(declaration) ? await this.capacity(document, 'scenario', declaration.name ?? null) : null;
    return sections(
      text,
      latencyLink(leaf.astNode, declaration, document, this.services),
      rehearseLink(leaf.astNode, document, this.services),
      capacity?.text ?? null,
    );
  }

  private keyword(leaf: LeafCstNode, document: ArchDocument): string | null {
    const keyword = KEYWORDS.get(leaf.text);
    if (leaf.tokenType.name !== leaf.text || keyword === undefined) return null;
    return isExpectation(leaf.astNode) ? (this.verdict(leaf.astNode, document) ?? keyword) : keyword;
  }

  private async declaration(node: AstNode, leaf: CstNode, document: ArchDocument): Promise<string | null> {
    const comment = this.comment(node);
    switch (node.$type) {
      case 'Component': {
        const component = node as Component;
        const title = component.title === undefined ? '' : ` ${JSON.stringify(component.title)}`;
        const id = isPath(leaf.astNode) && leaf.astNode.target?.ref === node ? componentIdOf(leaf.astNode) : subjectOf(component);
        const capacity = await this.capacity(document, 'component', id);
        return sections(
          block(`${component.kind?.$refText ?? ''} ${component.name ?? ''}${title}`),
          this.about(node, document),
          comment,
          capacity?.text ?? null,
          this.metrics(document, id, null, capacity?.replacedMetrics),
        );
      }
      case 'Entry': {
        if (!isEndpoint(node)) return null;
        const owner = ownerOfEndpoint(leaf.astNode);
        return sections(block(sourceLine(node)), comment, this.metrics(document, owner && `${owner}.${leaf.text}`, null));
      }
      case 'Constant':
        return constantHover(node as Constant, comment, document, this.services);
      case 'Flow': {
        const { name = '', title } = node as Component;
        return sections(
          block(`flow ${name}${title === undefined ? '' : ` ${JSON.stringify(title)}`}`),
          this.about(node, document),
          comment,
          this.metrics(document, name, null),
        );
      }
      case 'Document':
        return sections('The default flow: all connections outside of flows.', this.metrics(document, 'default', null));
      case 'MetricDeclaration': {
        const expectation = isExpectation(leaf.astNode) ? leaf.astNode : undefined;
        const table = expectation ? this.services.arch.scopes.subjectTable(expectation) : null;
        const word = inapplicableIn(table, expectation?.subject?.target?.ref).metrics.get(leaf.text);
        return sections(
          block(node.$cstNode?.text ?? ''),
          word ? `${inapplicableText(leaf.text, code(table?.kind.name ?? ''), word)}.` : comment,
          expectation ? (this.verdict(expectation, document) ?? this.currentValue(expectation, document)) : null,
        );
      }
      case 'PropertyDeclaration':
        return this.property(node as PropertyDeclaration, leaf);
      case 'KindDeclaration':
      case 'TypeDeclaration':
        return sections(block(head(node)), comment);
      case 'NamedType':
        return sections(block(option(node as NamedType)), comment);
      case 'Tag':
        return sections(block(sourceLine(node)), comment);
      case 'Scenario':
        return sections(block(head(node)), this.about(node, document), comment);
      case 'FieldType':
      case 'OperationDeclaration':
      case 'PartDeclaration':
      case 'View':
      case 'Environment':
        return sections(block(head(node)), comment);
      default:
        return null;
    }
  }

  /**
   * A property with its type and default: `ttl: duration = 5m // property of cache`. The default is that of the component's kind. If that kind sets
   * it, the comment there explains the value.
   */
  private property(declaration: PropertyDeclaration, leaf: CstNode): string {
    const owner = isProperty(leaf.astNode) || isRemoval(leaf.astNode) ? this.services.arch.scopes.ownerTable(leaf.astNode) : null;
    const word = inapplicableIn(owner, leaf.astNode.$container).properties.get(leaf.text);
    if (word) return `${inapplicableText(leaf.text, code(owner?.kind.name ?? ''), word)}.`;
    const given = owner?.defaults.get(declaration.name ?? '') ?? declaration.default;
    const type = sourceLine(declaration.type);
    const kind = declaration.$container.name ?? '';
    const ofEngine = owner ? engineDefaultIn(leaf.astNode.$container, owner, declaration.name ?? '') : undefined;
    const usual = ofEngine ?? (owner ? defaultText(owner, declaration.name ?? '') : given?.$cstNode?.text);
    const text = `${declaration.name ?? ''}: ${type}${usual === undefined ? '' : ` = ${usual}`}${declaration.$container.abstract ? '' : `  // property of ${kind}`}`;
    const source = ofEngine === undefined && given && isProperty(given.$container) ? given.$container : null;
    const explanation = source && this.comment(source);
    const by = source && isKindDeclaration(source.$container) ? (source.$container.name ?? '') : '';
    const shared = owner?.properties.get(keyIn(owner, declaration.name ?? ''));
    if (owner && shared && shared !== declaration) {
      const value = isProperty(leaf.astNode) ? sourceLine(leaf.astNode.value) : '';
      const equal = sharedSetting(owner, declaration.name ?? '', value);
      const meaning = declaration.$container === shared.$container ? this.comment(declaration) : explanation;
      return sections(block(text), meaning, value !== '' && equal[0] === shared.name ? `This equals ${code(equal.join(': '))}.` : null);
    }
    return sections(block(text), this.comment(declaration), explanation ? `**Default of ${code(by)}:** ${explanation}` : null);
  }

  /** The verdict of an expectation, and the engine that gave it. Null while the text has errors. */
  private verdict(expectation: Expectation, document: ArchDocument): string | null {
    if (isPart(document)) return notImportedHint(document).tooltip;
    const { architectures, context } = this.services.arch;
    const { architecture } = architectures.of(document);
    const { insight } = context;
    const hint = architecture && insight && hintOfExpectation(expectation, architecture, insight);
    if (!hint) return null;
    // An editor shows the finding in the same hover, and that has the verdict and the cause.
    const start = expectation.$cstNode?.offset;
    const isReported = document.diagnostics?.some(
      (each) => insight.isVerdict(String(each.code)) && document.textDocument.offsetAt(each.range.start) === start,
    );
    return isReported ? (hint.basis ?? hint.tooltip) : hint.tooltip;
  }

  /** The solved value of the metric in an expectation without a verdict. It is that of a whole run without faults. */
  private currentValue({ metric, subject, window, after, until, $container }: Expectation, document: ArchDocument): string | null {
    if ((window ?? after ?? until) || $container.$type === 'Scenario') return null;
    const target = subject?.target?.ref;
    const name =
      target?.$type === 'Document' ? 'default' : target && 'name' in target ? (componentIdOf(subject) ?? subjectOf(target)) : null;
    return name === null || metric === undefined ? null : this.metrics(document, name, metric.$refText);
  }

  private metrics(document: ArchDocument, subject: string | null, metric: string | null, omitted?: readonly string[]): string | null {
    if (subject === null || isLibrary(document.uri)) return null;
    const shown = shownDesignOf(document, this.services.arch.architectures);
    const table = shown && (this.services.arch.context.insight?.metrics(shown.architecture, subject, metric, omitted) ?? null);
    return table !== null && shown?.partial ? `${PARTIAL_NOTE}\n\n${table}` : table;
  }

  /** A partial design has no rows, because its demands lack the calls of the statements with errors. */
  private async capacity(document: ArchDocument, type: CapacitySubject['type'], name: string | null): Promise<CapacityHover | null> {
    if (name === null || isLibrary(document.uri)) return null;
    const shown = shownDesignOf(document, this.services.arch.architectures);
    if (!shown || shown.partial) return null;
    return (await this.services.arch.context.insight?.capacity?.(shown.architecture, { type, name })) ?? null;
  }

  private about(node: AstNode, document: ArchDocument): string | null {
    return isLibrary(document.uri) ? null : aboutText(node, shownDesignOf(document, this.services.arch.architectures)?.architecture);
  }

  private comment(node: AstNode): string | null {
    const text = this.services.documentation.DocumentationProvider.getDocumentation(node);
    return text === undefined || text === '' ? null : doc(text);
  }

  /** The value of a quantity in its base unit. For a service time, also the meaning of a duration alone. */
  private quantityText(quantity: Quantity): string | null {
    const literal = quantity.literal ?? '';
    const read = parseQuantity(literal);
    if ('error' in read) return null;
    const value = quantity.$container.$type === 'Per' ? quantity.$container : quantity;
    const shape = 'amount' in value || value.$container.$type !== 'NamedType' ? this.expected(quantity) : null;
    if (read.dimension === 'duration' && shape?.calls.has('exponential') === true) {
      // Quantiles of the exponential distribution: −ln(1 − p) times the mean.
      const median = formatQuantity(read.value * Math.LN2, 'duration');
      const p99 = formatQuantity(read.value * Math.log(100), 'duration');
      return `${code(literal)} is the mean of an exponential distribution: 50% take less than ${median}, 1% take more than ${p99}.\n\nWrite ${code(`constant(${literal})`)}, ${code('lognormal(median: …, p99: …)')} or another distribution if you have measurements.`;
    }
    const { value: base, dimension } = read;
    const unit = BASE_UNITS[dimension];
    if (unit === undefined) return null;
    const exact = `${base.toLocaleString('en-US', { maximumFractionDigits: 9 })}${unit}`;
    return `${code(literal)} is a ${dimension}: ${exact}`;
  }

  private expected(quantity: Quantity) {
    const { $type } = quantity.$container;
    const isValue = ['Property', 'Entry', 'Argument', 'List', 'PropertyDeclaration', 'FieldType', 'Per', 'Expectation'].includes($type);
    return isValue ? this.services.arch.expected.at(quantity) : null;
  }
}

function operatorAt(root: CstNode, offset: number): LeafCstNode | undefined {
  const leaf = CstUtils.findLeafNodeAtOffset(root, offset);
  return isOperator(leaf?.text) || isRelationArrow(leaf?.text) ? leaf : undefined;
}

function quantityAt(root: CstNode, offset: number): Quantity | null {
  const leaf = CstUtils.findLeafNodeAtOffset(root, offset);
  return leaf && isQuantity(leaf.astNode) ? leaf.astNode : null;
}

/**
 * The text of a call with its parameters, such as `lognormal(median: duration, p99: duration)`. A member of an enumeration is shown with
 * the other members.
 */
function option(node: NamedType): string {
  return node.parameters.length > 0 ? sourceLine(node) : `${node.word?.$refText ?? ''}  // ${sourceLine(node.$container)}`;
}

function sourceLine(node: AstNode | undefined): string {
  return oneLine(node?.$cstNode?.text ?? '');
}

/** A declaration without its body. */
function head(node: AstNode): string {
  return (node.$cstNode?.text ?? '').split('{')[0]?.trim().replace(/\s+/g, ' ') ?? '';
}
