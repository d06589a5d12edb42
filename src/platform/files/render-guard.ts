import fs from 'node:fs';
import path from 'node:path';
import { entries, stringsIn, text } from '../../features/import/data.js';
import { readText } from '../../features/import/input/disk.js';
import { parseYaml } from '../../features/import/input/yaml.js';
import { ImportError } from '../../features/import/system.js';
import { importDisk } from './import-disk.js';

const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const BASES = /^(?:resources|bases|components)$/;
const PLUGINS = /^(?:generators|transformers|validators)$/;
/** Fields with files, which Kustomize also loads from a URL. */
const FILES = /^(?:paths?|files|envs?|crds|configurations|patchesstrategicmerge|targetfilepath)$/;
const URL = /^(?:[^=]*=)?\s*https?:/i;
/** Kustomize clones such a base even if a folder has its name. */
const REPOSITORY = /^[^/]*[:@]|^github\.com/i;

/** Kustomize ignores the case of fields. */
function fieldsOf(value: unknown): [string, unknown][] {
  return entries(value).map(([key, inner]) => [key.normalize('NFKC').toLowerCase(), inner]);
}

function hasUrl(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(hasUrl);
  return fieldsOf(value).some(([key, inner]) => (FILES.test(key) && stringsIn(inner).some((each) => URL.test(each))) || hasUrl(inner));
}

/**
 * The reason why Kustomize must not build a folder, such as "has remote resources". Kustomize has no offline mode, so this follows all
 * bases first. Undefined when the build needs only local files and built-in transformers.
 */
export function kustomizeObstacle(folder: string): string | undefined {
  const disk = importDisk(folder);
  const documentsIn = (content: string): unknown[] => {
    // Such tags can hide a field or an address.
    if (/(?:^|[\s[{,:])![!<\w]\S{0,80}(?:binary|%)|!!binary|^%TAG/m.test(content)) throw new ImportError('binary YAML');
    return parseYaml(content, folder).filter(Boolean);
  };
  const isBuiltIn = (plugin: unknown): boolean => text(plugin, 'apiVersion') === 'builtin' && !/helm/i.test(text(plugin, 'kind'));
  try {
    // Paths start at the target of a link.
    const folders = new Set([fs.realpathSync(folder)]);
    for (const each of folders) {
      const files = KUSTOMIZATIONS.map((name) => path.join(each, name)).filter((file) => disk.kind(file) === 'file');
      const documents = files.flatMap((file) => documentsIn(readText(disk, file)));
      if (hasUrl(documents)) return 'has remote resources';
      for (const [key, value] of documents.flatMap(fieldsOf)) {
        if (key.startsWith('helmchart')) return 'has `helmCharts`';
        for (const entry of BASES.test(key) || PLUGINS.test(key) ? [value ?? []].flat() : []) {
          if (typeof entry !== 'string') return 'has a resource that is not a path';
          const isInline = PLUGINS.test(key) && /^\s*\{|:\s/.test(entry);
          if (URL.test(entry) || (!isInline && REPOSITORY.test(entry))) return 'has remote resources';
          const target = path.resolve(each, entry);
          const kind = isInline ? 'file' : disk.kind(target);
          if (kind === null) return `lacks ${path.basename(target)}`;
          if (PLUGINS.test(key)) {
            if (kind === 'folder') return 'has a folder of plugins';
            const plugins = documentsIn(isInline ? entry : readText(disk, target));
            if (!plugins.every(isBuiltIn)) return 'has plugins';
            if (hasUrl(plugins)) return 'has remote resources';
          } else if (kind === 'folder') folders.add(fs.realpathSync(target));
        }
      }
    }
    return undefined;
  } catch (error) {
    if (error instanceof ImportError) return 'has a file that cannot be checked for remote resources';
    throw error;
  }
}
