// The design of a job goes to each thread once. A later job carries only the components and flows that have changed.
import { memoiseByObject } from '../../base/memoise.js';
import type { Architecture, KindDeclaration, PropertyDeclaration, Span } from '../../model/index.js';
import { deltaDecoder, deltaEncoder, type ArchitectureDelta } from './architecture-delta.js';

interface EncodedJob {
  readonly designDelta: ArchitectureDelta;
  readonly job: object;
}

/** Encodes the messages to one thread. A message without an `architecture` stays as it is. */
export function jobEncoder(): (message: unknown) => unknown {
  const encode = deltaEncoder();
  return (message) => {
    if (!hasDesign(message)) return message;
    const { architecture, ...job } = message;
    const kinds = architecture.catalogue.kinds.map((kind) => (kind.builtin ? signatureOf(kind) : kind));
    return { designDelta: encode({ ...architecture, catalogue: { kinds } }), job } satisfies EncodedJob;
  };
}

/** Decodes the messages of one encoder, in the same order. */
export function jobDecoder(): (message: unknown) => unknown {
  const decode = deltaDecoder();
  return (message) => (isEncoded(message) ? { ...message.job, architecture: decode(message.designDelta) } : message);
}

function hasDesign(message: unknown): message is { readonly architecture: Architecture } {
  return isObject(message) && 'architecture' in message && isObject(message.architecture) && 'catalogue' in message.architecture;
}

function isEncoded(message: unknown): message is EncodedJob {
  return isObject(message) && 'designDelta' in message;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

const NO_SOURCE: Span = { file: '', start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };

/** The names, types and defaults of a standard kind. No job needs its comments and its position, and reading them parses the library. */
const signatureOf = memoiseByObject((kind: KindDeclaration): KindDeclaration => ({
  name: kind.name,
  abstract: kind.abstract,
  extends: kind.extends,
  lineage: kind.lineage,
  family: kind.family,
  doc: '',
  properties: kind.properties.map(withoutComments),
  aliases: kind.aliases.map(withoutComments),
  metrics: kind.metrics.map(({ name, dimension, declaredBy }) => ({ name, dimension, doc: '', declaredBy })),
  operations: kind.operations,
  parts: kind.parts,
  builtin: true,
  source: NO_SOURCE,
}));

function withoutComments({ name, type, default: value, declaredBy }: PropertyDeclaration): PropertyDeclaration {
  return { name, type, default: value, defaultDoc: null, doc: '', declaredBy };
}
