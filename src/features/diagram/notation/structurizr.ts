import { kindWords, type DiagramGraph, type DiagramNode, type EdgeMode } from '../graph/graph.js';
import { machinesText } from '../drawing/machines-text.js';
import { inkOn } from '../drawing/tag-colours.js';
import { chipsAmong, type EdgeTags } from '../graph/tags.js';
import { drawable } from '../drawing/text.js';
import { aboutOf } from './about.js';
import { divisionsOf, shapeOf, treeOf, type Arrow, type Named } from './tree.js';

/** Descriptions of unlabelled edges. Structurizr allows a description only once between the same two elements. */
const DEFAULT_DESCRIPTIONS: Readonly<Record<EdgeMode, string>> = {
  sync: 'calls',
  async: 'sends to',
  replication: 'replicates to',
  backup: 'backs up',
  reference: 'refers to',
  relation: 'relates to',
};
const SHAPES = { store: 'Cylinder', queue: 'Pipe' } as const;

/**
 * Writes a Structurizr workspace (https://docs.structurizr.com/dsl/language). The architecture becomes a software system, its components
 * become containers in the sense of the C4 model, places become groups, and users become people. Structurizr has no relationship with a
 * group, so a place with calls also gets a container. Each outermost system is a software system of its own, and those inside are groups.
 * An external service is a software system with the tag `External`.
 */
export function toStructurizr(graph: DiagramGraph): string {
  const { title, roots, arrows } = treeOf(graph);
  const connected = new Set(arrows.flatMap(({ from, to }) => [from.id, to.id]));
  const unique = uniqueNames();
  const people: Outsider[] = [];
  const external: Outsider[] = [];
  const groups = groupsOf(roots);
  const container = ({ id, node, title: name, kind }: Named, pad: string): string => {
    const shape = shapeOf(node);
    const { description, technology } = aboutOf(node);
    const words: string[] = shape === 'store' || shape === 'queue' ? [SHAPES[shape]] : [];
    // The import needs the built-in kind, which a technology or a kind of the design hides.
    if (node.isBox) words.push('Kind: box');
    else if (technology !== '' || node.icon !== node.kind) words.push(`Kind: ${kindWords(node.icon)}${machinesText(node)}`);
    const tags = words.length > 0 ? ` "${safeText(words.join())}"` : '';
    const texts = `"${safeText(description)}" "${safeText(technology || (node.isBox ? '' : kind))}"`;
    return `${pad}${id} = container "${unique(name, node.name)}" ${texts}${tags}${linkBlock(node, pad)}`;
  };
  const linesOf = (named: Named, depth: number): string[] => {
    const pad = '  '.repeat(depth);
    const { id, node, title: name, kind, parts } = named;
    if (shapeOf(node) === 'person') {
      const texts = `"${unique(name, node.name)}" "${safeText(aboutOf(node).description || kind)}"`;
      people.push({ systems: groups.get(id) ?? [], line: `    ${id} = person ${texts}${linkBlock(node, '    ')}` });
      return [];
    }
    if (shapeOf(node) === 'external') {
      const texts = `"${unique(name, node.name)}" "${safeText(aboutOf(node).description || kind)}"`;
      external.push({ systems: groups.get(id) ?? [], line: `    ${id} = softwareSystem ${texts} "External"${linkBlock(node, '    ')}` });
      return parts.flatMap((part) => linesOf(part, depth));
    }
    if (parts.length === 0) return node.container && !connected.has(id) ? [] : [container(named, pad)];
    const ownContainer = connected.has(id) || !node.container ? [container(named, `${pad}  `)] : [];
    const inside = [...ownContainer, ...parts.flatMap((part) => linesOf(part, depth + 1))];
    return inside.length === 0 ? [] : [`${pad}group "${groupName(name)}" {`, ...inside, `${pad}}`];
  };
  const name = safeText(title) || 'Architecture';
  const divisions = divisionsOf(roots).map(({ system, roots: own }) => ({ system, body: own.flatMap((named) => linesOf(named, 3)) }));
  const outsiders = [...people, ...external];
  const isGroup = (system: Named): boolean => outsiders.some((each) => each.systems[0]?.node.system?.id === system.node.system?.id);
  const systems = divisions.filter(
    ({ system, body }) => body.length > 0 || (system ? !isGroup(system) || connected.has(system.id) : divisions.length === 1),
  );
  const declared = systems.map(({ system, body }): Outsider => {
    const lines = [
      system
        ? `    ${system.id} = softwareSystem "${unique(system.title, system.node.name)}" "${safeText(aboutOf(system.node).description)}" {`
        : `    system = softwareSystem "${unique(name, title)}" {`,
      ...(system && aboutOf(system.node).url !== '' ? [`      url "${aboutOf(system.node).url}"`] : []),
      ...(system ? tagLines(system.node).map((line) => `      ${line}`) : []),
      ...body,
      '    }',
    ];
    return { systems: system && isGroup(system) ? [system] : [], line: lines.join('\n') };
  });
  const layout = `      autolayout ${graph.direction === 'down' ? 'tb' : graph.direction === 'up' ? 'bt' : graph.direction === 'left' ? 'rl' : 'lr'}`;
  const view = (head: string): string[] => [`    ${head} {`, '      include *', layout, '    }'];
  const lines = [
    `workspace "${name}" {`,
    '  model {',
    '    properties {',
    '      "structurizr.groupSeparator" "/"',
    '    }',
    ...grouped([...outsiders, ...declared]),
    ...relationships(arrows),
    '  }',
    '  views {',
    ...(divisions.length > 1 ? view('systemLandscape "landscape"') : []),
    ...systems.flatMap(({ system }) => view(system ? `container ${system.id} "containers_${system.id}"` : 'container system "containers"')),
    '    styles {',
    '      element "Person" {',
    '        shape Person',
    '      }',
    ...Object.values(SHAPES).flatMap((shape) => [`      element "${shape}" {`, `        shape ${shape}`, '      }']),
    ...(external.length > 0 ? ['      element "External" {', '        background #999999', '        color #ffffff', '      }'] : []),
    '      relationship "Relationship" {',
    '        style solid',
    '      }',
    '      relationship "Dashed" {',
    '        style dashed',
    '      }',
    ...(arrows.some(({ edge }) => edge.mode === 'relation') ? ['      relationship "Relation" {', '        style dotted', '      }'] : []),
    ...tagStyles(graph),
    '    }',
    '  }',
    '}',
  ];
  return `${lines.join('\n')}\n`;
}

/** An element of the model itself, with the systems in which it is written, the outermost first. */
interface Outsider {
  readonly systems: readonly Named[];
  readonly line: string;
}

/** By id, the systems around each node. */
function groupsOf(parts: readonly Named[], around: readonly Named[] = []): Map<string, readonly Named[]> {
  return new Map(
    parts.flatMap((part) => [[part.id, around] as const, ...groupsOf(part.parts, part.node.system ? [...around, part] : around)]),
  );
}

/** A software system cannot contain people or other software systems, so they share a group with it. */
function grouped(elements: readonly Outsider[]): string[] {
  return [...Map.groupBy(elements, ({ systems }) => systems[0]?.node.system?.id).values()].flatMap((members) => {
    const system = members[0]?.systems[0];
    if (!system) return members.map(({ line }) => line);
    const inside = grouped(members.map(({ systems, line }) => ({ systems: systems.slice(1), line })));
    return [`    group "${groupName(system.title)}" {`, ...inside.map((line) => line.replace(/^/gm, '  ')), '    }'];
  });
}

/** A slash would separate nested groups. */
function groupName(title: string): string {
  return safeText(title).replaceAll('/', '∕');
}

/** The body of an element with its link and its tags. Empty without them. */
function linkBlock(node: DiagramNode, pad: string): string {
  const { url } = aboutOf(node);
  return block([...(url === '' ? [] : [`url "${url}"`]), ...tagLines(node)], pad);
}

function block(lines: readonly string[], pad: string): string {
  return lines.length === 0 ? '' : ` {\n${lines.map((line) => `${pad}  ${line}\n`).join('')}${pad}}`;
}

/** The style of a later tag wins, so the tag with a colour that is declared first comes last. */
function tagLines({ tagged = [], partlyTagged = [], chips = [] }: EdgeTags): string[] {
  const coloured = chips.map(({ name }) => name).reverse();
  const names = [...tagged.filter((name) => !coloured.includes(name)), ...coloured].map((name) =>
    partlyTagged.includes(name) ? `${name} (in part)` : name,
  );
  return names.length === 0 ? [] : [`tags ${names.map((name) => `"${name}"`).join(' ')}`];
}

function tagStyles({ nodes, edges }: DiagramGraph): string[] {
  return [
    ...chipsAmong(nodes).map(
      ({ name, fill }) => `      element "${name}"${block([`background ${fill}`, `color ${inkOn(fill)}`], '      ')}`,
    ),
    ...chipsAmong(edges).map(({ name, fill }) => `      relationship "${name}"${block([`color ${fill}`], '      ')}`),
  ];
}

function relationships(arrows: readonly Arrow[]): string[] {
  const used = new Set<string>();
  // A relationship has one direction.
  const directed = arrows.flatMap((arrow) => (arrow.edge.isTwoWay ? [arrow, { ...arrow, from: arrow.to, to: arrow.from }] : arrow));
  return directed.map(({ edge, from, to, words: label, nested }) => {
    const ends = `${from.id} -> ${to.id}`;
    const words = safeText(label) || DEFAULT_DESCRIPTIONS[edge.mode];
    const description = used.has(`${ends} ${words}`) ? `${words} (${DEFAULT_DESCRIPTIONS[edge.mode]})` : words;
    used.add(`${ends} ${words}`);
    const tags = block(tagLines(edge), '    ');
    if (edge.mode === 'relation')
      return nested
        ? `    // ${ends}: not drawn, because one contains the other`
        : `    ${ends} "${description}" "${safeText(drawable(edge.technology ?? ''))}" "Relation"${tags}`;
    const technology = safeText(drawable(edge.technology ?? ''));
    if (edge.mode === 'sync') return `    ${ends} "${description}"${technology && ` "${technology}"`}${tags}`;
    return `    ${ends} "${description}" "${technology && `${technology}, `}${edge.mode}" "Dashed"${tags}`;
  });
}

/** Creates names that are unique without regard to case, as Structurizr requires. A repeated title is followed by the component's name. */
function uniqueNames(): (title: string, name: string) => string {
  const taken = new Set<string>();
  return (title, name) => {
    const wanted = safeText(title) || 'unnamed';
    let candidate = wanted;
    for (let i = 1; taken.has(candidate.toLowerCase()); i++)
      candidate = i === 1 ? `${wanted} (${safeText(drawable(name))})` : `${wanted} (${i})`;
    taken.add(candidate.toLowerCase());
    return candidate;
  };
}

/**
 * Text for a quoted string. Structurizr has no escape that works everywhere, so quotes, backslashes and `${` are replaced with similar
 * characters.
 */
function safeText(text: string): string {
  return text.replaceAll('\n', ' ').replaceAll('"', '”').replaceAll('\\', '⧵').replaceAll('${', '$\u{FF5B}');
}
