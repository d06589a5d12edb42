import {
  AstUtils,
  CstUtils,
  type AstNode,
  type AstNodeDescription,
  type AstNodeDescriptionProvider,
  type AstNodeLocator,
  type DocumentSegment,
  type NameProvider,
  type URI,
} from 'langium';

/** After a syntax error, a node can be without a position. */
class LazyDescription {
  readonly type: string;
  readonly documentUri: URI;

  constructor(
    readonly node: AstNode,
    readonly name: string,
    private readonly locator: AstNodeLocator,
    private readonly names: NameProvider,
  ) {
    this.type = node.$type;
    this.documentUri = AstUtils.getDocument(node).uri;
  }

  get path(): string {
    return this.locator.getAstNodePath(this.node);
  }

  get nameSegment(): DocumentSegment | undefined {
    return CstUtils.toDocumentSegment(this.names.getNameNode(this.node) ?? this.node.$cstNode);
  }

  get selectionSegment(): DocumentSegment | undefined {
    return CstUtils.toDocumentSegment(this.node.$cstNode);
  }
}

/** Descriptions of nodes. Paths and positions are computed when they are read, because linking reads neither. */
export class ArchDescriptions implements AstNodeDescriptionProvider {
  constructor(
    private readonly locator: AstNodeLocator,
    private readonly names: NameProvider,
  ) {}

  createDescription(node: AstNode, name = this.names.getName(node)): AstNodeDescription {
    const { locator, names } = this;
    if (name === undefined) throw new Error(`Node at path ${locator.getAstNodePath(node)} has no name.`);
    return new LazyDescription(node, name, locator, names) as AstNodeDescription;
  }
}
