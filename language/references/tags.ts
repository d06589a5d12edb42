import type { AstNode } from 'langium';
import { TAGGED } from '../../src/model/index.js';
import { isProperty, isTag, type Property, type Tag, type Value } from '../generated/ast.js';
import { isStandard } from '../workspace/library.js';

/** True for the standard property `tagged`. A kind of a design can declare its own property of that name. */
export function isTagged(node: AstNode | undefined): node is Property {
  return isProperty(node) && node.declaration?.$refText === TAGGED && isStandard(node.declaration.ref);
}

/** True for a value in whose place the name of a tag is expected. */
export function isTagName({ $container }: Value): boolean {
  return isTagged($container.$type === 'List' ? $container.$container : $container);
}

/** The declared tags that the `tagged` among some members names. */
export function tagsAmong(members: readonly AstNode[]): Tag[] {
  const items = members.filter(isTagged).flatMap(({ value }) => (value?.$type === 'List' ? value.items : []));
  return items.map((item) => (item.$type === 'NameValue' ? item.path?.target?.ref : undefined)).filter(isTag);
}
