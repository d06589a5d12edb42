import { AstUtils } from 'langium';
import { isProperty, type Component } from '../generated/ast.js';
import type { Kinds } from '../references/kinds.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { SERVER_KIND, STORE_KIND, QUEUE_KIND, USERS_KIND } from '../references/well-known-kinds.js';
import { isLibrary } from '../workspace/library.js';
import { guessKindByParts, productsIn } from './kinds.js';

/** A kind that a box can become, and the engine that its texts name. */
export interface LikelyKind {
  readonly kind: string;
  readonly engine: string | undefined;
}

const EXTERNAL = 'external_service';
/** The usual kinds of each shape, the most common first. */
const USUAL: Readonly<Record<string, readonly string[]>> = {
  person: [USERS_KIND],
  store: ['sql_database', 'document_database', 'key_value_store', 'object_storage', 'cache'],
  queue: [QUEUE_KIND],
  plain: ['app_server', EXTERNAL, 'sql_database', 'worker', USERS_KIND],
};

/** The kinds that a box can become, the likeliest first: by its shape, then by its technology, its title and its name. */
export function likelyKindsOf(box: Component, symbols: VisibleSymbols, kinds: Kinds): LikelyKind[] {
  const valueOf = (name: string): string => {
    const own = box.members.filter(isProperty).find(({ declaration }) => declaration?.$refText === name)?.value;
    const value = own ?? (box.kind?.ref && kinds.of(box.kind.ref).defaults.get(name));
    return (value?.$type === 'Text' ? value.text : value?.$cstNode?.text) ?? '';
  };
  const shape = Object.hasOwn(USUAL, valueOf('shape')) ? valueOf('shape') : 'plain';
  const usual = USUAL[shape] ?? [];
  const allowed = shape === 'store' ? [STORE_KIND, 'cache'] : shape === 'plain' ? [SERVER_KIND, EXTERNAL, USERS_KIND, 'schedule'] : usual;
  const names = [...symbols.kinds()].flatMap((kind) =>
    !kind.abstract && isLibrary(AstUtils.getDocument(kind).uri) && kinds.of(kind).standardKinds.some((name) => allowed.includes(name))
      ? (kind.name ?? [])
      : [],
  );
  const texts = [valueOf('technology'), box.title ?? '', box.name ?? ''];
  const named = [
    ...texts.flatMap((text) => productsIn(text, kinds.vocabulary)),
    ...texts.slice(1).flatMap((text) => guessKindByParts(text, null, names, kinds.vocabulary) ?? []),
  ];
  const all = [...named.map(({ kind, value }) => ({ kind, engine: value })), ...usual.map((kind) => ({ kind, engine: undefined }))];
  return all.filter(({ kind }, index) => names.includes(kind) && all.findIndex((other) => other.kind === kind) === index);
}
