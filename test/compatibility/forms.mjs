// The formats of stored files, and the forms that tell their samples apart.
import { samplesOf, storeSample } from './stored.ts';
import { EXPORT_TARGETS, fieldsOf } from './surface.mjs';

/** The fields of a JSON text with their types. A further metric is no new form. */
function jsonForm(text) {
  return Object.entries(fieldsOf(JSON.parse(text))).map(
    ([field, types]) => `${field.replace(/(metrics|flows\.\*|locations\.\*\.\*|whole)\.\w+/, '$1.*')}: ${types}`,
  );
}

/** The spellings of a design: its keywords, values, units and operators, and each property with its kind. The author's names are left out. */
function spellingsOf(text) {
  const code = text.replace(/"(?:[^"\\]|\\.)*"|\/\/.*/g, '');
  const names = new Set(code.match(/(?<=^ *\w+ )\w+(?= *(?:[{=]|$))/gm));
  const words = code.match(/[a-z_]\w*|[^\w\s]+/gi).filter((word) => !names.has(word));
  const properties = [...code.matchAll(/(\w+) \w+ +\{((?:[^{}]|\{[^{}]*\})*)\}/g)].flatMap(([, kind, body]) =>
    (body.match(/\w+(?=:)/g) ?? []).flatMap((name) => (names.has(name) ? [] : `${kind}.${name}`)),
  );
  return [...words, ...properties];
}

/** For each format: the files of a sample in the project, as names or folders, and the parts of its form. */
const FORMATS = {
  baseline: { names: ['.archrc.json', 'first.arch', 'known.json'], formOf: (files) => jsonForm(files['known.json']) },
  configuration: { names: ['.archrc.json', 'first.arch'], formOf: (files) => jsonForm(files['.archrc.json']) },
  run: { names: ['run.json'], formOf: (files) => jsonForm(files['run.json']) },
  picture: { names: ['site.arch', 'site.svg'], formOf: (files) => files['site.svg'].match(/<metadata[^>]*>/g) },
  import: {
    names: ['compose.yaml', 'imported.arch', 'imported.import.json'],
    formOf: (files) => [...jsonForm(files['imported.import.json']), ...spellingsOf(files['imported.arch'])],
  },
  ...Object.fromEntries(
    EXPORT_TARGETS.map((target) => [
      target,
      { names: ['site.arch', target], formOf: (files) => jsonForm(files[`${target}/.spandrel.json`]), isPacked: true },
    ]),
  ),
};

/** Stores each sample of a project whose form no stored sample has. Returns their formats. */
export function storeNewForms(release, project) {
  return Object.entries(FORMATS).flatMap(([format, { names, formOf, isPacked = false }]) => {
    const files = Object.fromEntries(Object.entries(project).filter(([file]) => names.includes(file.split('/')[0])));
    const form = new Set(formOf(files));
    if (samplesOf(format).some((each) => form.symmetricDifference(new Set(formOf(each.files))).size === 0)) return [];
    storeSample(format, { release, files }, isPacked);
    return format;
  });
}

/** Stores each design with a spelling that no stored design has. The files of a folder are one design. Returns the names. */
export function storeNewDesigns(release, designs) {
  const spellingsIn = (entries) => new Set(entries.flatMap(([file, text]) => (file.endsWith('.arch') ? spellingsOf(text) : [])));
  let known = spellingsIn(samplesOf('design').flatMap(({ files }) => Object.entries(files)));
  return [...Map.groupBy(Object.entries(designs), ([file]) => file.split('/')[0])].flatMap(([name, entries]) => {
    const spellings = spellingsIn(entries);
    if (spellings.isSubsetOf(known)) return [];
    known = known.union(spellings);
    storeSample('design', { release, files: Object.fromEntries(entries) }, false);
    return name;
  });
}
