import { isAlias, isCollection, isPair, isScalar, Pair, parseAllDocuments, Scalar, YAMLMap } from 'yaml';
import { CHARACTERS_PER_STEP, checkLimit, LimitError, located } from '../limits.js';
import { ImportError } from '../system.js';
import { lineAt } from './disk.js';

/** A node without aliases and custom tags. `size` counts its values; a long text counts as several. */
interface Expanded {
  readonly node: unknown;
  readonly size: number;
  readonly nesting: number;
}

/** Fields whose value the import needs. In others, such as the text of an alert, braces are data. */
const READ_FIELD = /^(?:name|namespace|image|replicas|value|host|schedule|cpu|memory|[A-Z\d_]+)$/;

/** The schemas of custom resources are most of the text of an operator's manifests, and are not read. Their lines stay, empty. */
function withoutSchemas(content: string): string {
  const definition = /^kind: CustomResourceDefinition$/m;
  if (!definition.test(content)) return content;
  return content
    .split(/^(?=---)/m)
    .map((document) =>
      definition.test(document)
        ? document
            .split(/^(?=[\w-])/m)
            .map((field) => (field.startsWith('spec:\n') ? field.replace(/.+/g, '') : field))
            .join('')
        : document,
    )
    .join('');
}

/** The documents of a YAML text. A value with a custom tag, such as `!Ref x`, becomes `{ '!Ref': x }`. Rendered text may quote templates. */
export function parseYaml(written: string, path: string, isRendered = false): unknown[] {
  const content = withoutSchemas(written);
  const place = (offset: number): string => `${path}:${lineAt(content, offset)}`;
  const fail = (offset: number, message: string): never => {
    throw new ImportError(`${place(offset)}: ${message}`);
  };
  const unrendered = (offset: number): never =>
    fail(offset, 'this is an unrendered template; run `helm template` first and import its output');
  /** An anchor has no value while its own node is expanded. */
  const anchors = new Map<string, Expanded | undefined>();
  let offset = 0;
  let added = 0;
  // The values of a release can have templates for its chart.
  const hasRelease = /^kind: HelmRelease$/m.test(content);

  const expand = (node: unknown, level: number, field = ''): Expanded => {
    if (isPair(node)) {
      const [key, value] = [expand(node.key, level), expand(node.value, level, isScalar(node.key) ? node.key.source : '')];
      Object.assign(node, { key: key.node, value: value.node });
      return { node, size: key.size + value.size, nesting: Math.max(key.nesting, value.nesting) };
    }
    if (!isAlias(node) && !isScalar(node) && !isCollection(node)) return { node, size: 0, nesting: 0 };
    offset = node.range?.[0] ?? offset;
    if (isAlias(node)) {
      const target = anchors.get(node.source) ?? fail(offset, 'the alias has no anchor before it, or contains itself; correct the alias');
      checkLimit('aliases', (added += target.size));
      checkLimit('nesting', level + target.nesting);
      return target;
    }
    checkLimit('nesting', level);
    const isTemplate = isCollection(node)
      ? content.startsWith('{{', offset)
      : node.type !== 'BLOCK_LITERAL' &&
        !hasRelease &&
        READ_FIELD.test(field) &&
        /\{\{-? *\.(?:Values|Release|Chart)\./.test(node.source ?? '');
    if (isTemplate && !isRendered) unrendered(offset);
    const { anchor, tag } = node;
    if (anchor !== undefined) anchors.set(anchor, undefined);
    const items = isCollection(node) ? node.items.map((item) => expand(item, level + 1)) : [];
    if (isCollection(node)) Object.assign(node, { items: items.map((item) => item.node) });
    const expanded = {
      node: tag?.startsWith('!') ? Object.assign(new YAMLMap(), { items: [new Pair(new Scalar(tag), node)] }) : node,
      size: items.reduce((size, item) => size + item.size, 1 + (isScalar(node) ? (node.source?.length ?? 0) / CHARACTERS_PER_STEP : 0)),
      nesting: items.reduce((nesting, item) => Math.max(nesting, item.nesting + 1), 0),
    };
    if (anchor !== undefined) anchors.set(anchor, expanded);
    return expanded;
  };

  return parseAllDocuments(content, { merge: true, uniqueKeys: false, prettyErrors: false, logLevel: 'silent' }).map(
    (document): unknown => {
      const [start, , end] = document.range;
      const [error] = document.errors;
      if (error?.code === 'RESOURCE_EXHAUSTION') throw new LimitError('nesting', place(error.pos[0]));
      if (error) {
        const template = content.slice(start, end).search(/\{\{-?\s*(?:[.$]|(?:if|include|range|with|define|toYaml|template)\b)/);
        if (template >= 0) unrendered(start + template);
        // The parser's message can quote the text, which may be a secret.
        fail(error.pos[0], `invalid YAML (${error.code.toLowerCase().replaceAll('_', ' ')}); correct the line and import again`);
      }
      anchors.clear();
      const { node } = located(
        () => place(offset),
        () => expand(document.contents, 0),
      );
      try {
        return Object.assign(document, { contents: node }).toJS() as unknown;
      } catch {
        return fail(start, '`<<` merges something other than a map; correct the alias');
      }
    },
  );
}
