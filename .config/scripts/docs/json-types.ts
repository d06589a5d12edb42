// Reads the types of src/hosts/cli/output/json-formats.ts and their comments with the TypeScript compiler.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  findAncestor,
  getCombinedModifierFlags,
  isInterfaceDeclaration,
  isPropertySignatureDeclaration,
  isSourceFile,
  isTypeAliasDeclaration,
  isUnionTypeNode,
  ModifierFlags,
  type Declaration,
} from 'typescript/ast';
import { API, TypeFlags, type Symbol as TypeSymbol, type Type, type UnionType } from 'typescript/sync';

const FORMATS = fileURLToPath(new URL('../../../src/hosts/cli/output/json-formats.ts', import.meta.url));
const RELATIVE_IMPORT = /^((?:import|export) [^;'=]*)from '(\.[^']*)';/gm;
const OPTIONS = { strict: true, noResolve: true, lib: ['lib.es2023.d.ts'], types: [] };

/** A field of an object, or of some of the objects of a union. */
export interface Field {
  readonly name: string;
  readonly types: readonly Type[];
  readonly isOptional: boolean;
  readonly doc: string;
  /** Types that inherit or pick a field have the same declaration. */
  readonly declaration: Declaration | undefined;
}

export class JsonTypes {
  private readonly files = filesOfTypes();
  private readonly program = new API().createProgram(this.files, OPTIONS);
  readonly checker = this.program.getProject().checker;
  readonly verbs: readonly TypeSymbol[];
  /** The unions of objects that have a name, the largest first. The compiler drops that name from a wider union, such as one with null. */
  readonly unions: readonly UnionType[];

  constructor() {
    const formats = this.program.getSourceFile(FORMATS)?.statements.find(isInterfaceDeclaration);
    if (formats?.name.text !== 'JsonFormats') throw new Error(`JsonFormats is not the first interface of ${FORMATS}`);
    this.verbs = this.checker.getTypeAtLocation(formats).getProperties();
    this.unions = this.files
      .flatMap((file) => this.program.getSourceFile(file)?.statements.filter(isTypeAliasDeclaration) ?? [])
      .map((alias) => this.checker.getTypeAtLocation(alias))
      .filter((type): type is UnionType => type.isUnionType() && type.getTypes().every(isObject) && symbolOf(type) !== undefined)
      .sort((a, b) => b.getTypes().length - a.getTypes().length);
  }

  /** The fields of the union of some objects, in the order of the source. The order of the compiler changes with unrelated edits. */
  fieldsOf(objects: readonly Type[]): Field[] {
    const all = objects
      .flatMap((object) => object.getProperties().map((symbol) => ({ object, symbol, place: placeOf(symbol) })))
      // JSON has no field with a symbol as its key, such as a brand. The compiler starts their names with `__@`.
      .filter(({ symbol }) => !symbol.name.startsWith('__@'))
      // `withoutInternalFields` removes these from the output.
      .filter(({ symbol }) => !symbol.name.startsWith('$'))
      .filter(({ symbol }) => !isPrivate(symbol))
      .sort((a, b) => (a.place < b.place ? -1 : Number(a.place > b.place)));
    const names = [...new Set(all.map(({ symbol }) => symbol.name))];
    const tag = objects.length > 1 ? names.find((name) => objects.every((object) => this.wordsOf(object, name).length > 0)) : undefined;
    const casesOf = (holders: typeof all): string =>
      [...new Set(holders.flatMap(({ object }) => this.wordsOf(object, tag ?? '')))].sort().join(', ');

    return names.flatMap((name) => {
      const holders = all.filter(({ symbol }) => symbol.name === name);
      const members = holders.flatMap(({ symbol }) => membersOf(this.checker.getTypeOfSymbol(symbol)));
      const types = [...new Set(members)].filter(({ flags }) => !(flags & (TypeFlags.Undefined | TypeFlags.Never)));
      const docs = holders.map(({ symbol }) => this.docOf(symbol) || (name === tag ? caseDocOf(symbol) : ''));
      const sentences = [...new Set(docs)].map((doc) => {
        const own = holders.filter((_, index) => docs[index] === doc);
        const isGeneral = tag === undefined || own.length === objects.length || (doc === '' && holders.length === objects.length);
        return isGeneral ? doc : `For ${casesOf(own)}${doc === '' ? '.' : `: ${doc}`}`;
      });
      const isOptional = holders.length < objects.length || members.some(({ flags }) => flags & TypeFlags.Undefined);
      const declaration = declarationOf(holders[0]?.symbol);
      return types.length === 0 ? [] : [{ name, types, isOptional, doc: oneLine(sentences.join(' ')), declaration }];
    });
  }

  /** The comment of a declaration. A field without one has that of its enumeration. */
  docOf(symbol: TypeSymbol | undefined): string {
    const own = oneLine(symbol?.getDocumentationComment(this.checker) ?? '');
    const declaration = declarationOf(symbol);
    if (own !== '' || !declaration || !isPropertySignatureDeclaration(declaration) || !declaration.type) return own;
    const type = this.checker.getTypeFromTypeNode(declaration.type);
    return membersOf(type).every((each) => each.isStringLiteralType()) ? this.docOf(type.getAliasSymbol()) : '';
  }

  /** The values of a field that is an enumeration, as code. */
  private wordsOf(object: Type, name: string): string[] {
    const symbol = object.getProperty(name);
    const members = membersOf(symbol && this.checker.getTypeOfSymbol(symbol));
    return members.every((each) => each.isStringLiteralType()) ? members.map(({ value }) => `\`${value}\``) : [];
  }
}

/** The files that `FORMATS` reaches through imports of types. That leaves out most of the source. */
function filesOfTypes(): string[] {
  const files = new Set([FORMATS]);
  // The loop also visits the files that it adds.
  for (const file of files) {
    for (const [, names = '', id = ''] of readFileSync(file, 'utf8').matchAll(RELATIVE_IMPORT))
      if (/\btype\b|export \*/.test(names)) files.add(path.resolve(file, '..', id.replace(/js$/, 'ts')));
  }
  return [...files];
}

function declarationOf(symbol: TypeSymbol | undefined): Declaration | undefined {
  return symbol?.declarations[0]?.resolve();
}

function isPrivate(symbol: TypeSymbol): boolean {
  const declaration = declarationOf(symbol);
  return declaration !== undefined && (getCombinedModifierFlags(declaration) & ModifierFlags.Private) !== 0;
}

function placeOf(symbol: TypeSymbol): string {
  const declaration = declarationOf(symbol);
  return declaration ? `${declaration.getSourceFile().fileName} ${String(declaration.pos).padStart(7)}` : `~${symbol.name}`;
}

/** The comment before the member of a union that declares a field. The compiler attaches it to nothing. */
function caseDocOf(symbol: TypeSymbol): string {
  const member = findAncestor(declarationOf(symbol), ({ parent }) => isUnionTypeNode(parent) || isSourceFile(parent));
  if (!member || !isUnionTypeNode(member.parent)) return '';
  const start = member.parent.types.findLast(({ end }) => end <= member.pos)?.end ?? member.parent.pos;
  const [, comment = ''] = /\/\*\*(.*?)\*\//s.exec(member.getSourceFile().text.slice(start, member.pos)) ?? [];
  return oneLine(comment.replace(/^\s*\* /gm, ''));
}

function oneLine(text: string): string {
  return text
    .replace(/^\s*- /gm, '')
    .replace(/\s+/g, ' ')
    .trim();
}

export function membersOf(type: Type | undefined): readonly Type[] {
  if (type === undefined) return [];
  return type.isUnionType() ? type.getTypes() : [type];
}

export function isObject(type: Type): boolean {
  return type.isIntersectionType() ? type.getTypes().every(isObject) : (type.flags & TypeFlags.Object) !== 0;
}

/** The interface or alias that names a type. Literals and the results of `Pick` or `Record` have none. */
export function symbolOf(type: Type): TypeSymbol | undefined {
  const symbol = type.getAliasSymbol() ?? type.getSymbol();
  const isOwn = symbol?.declarations.some((each) => !each.path.endsWith('.d.ts'));
  return isOwn && !symbol?.name.startsWith('__') ? symbol : undefined;
}
