// Removes what only a replaced class needed. The files of the library are formatted, so a declaration starts at the margin after an empty line.

const DECLARATION = /^(?:export )?(?:function|const|class|interface|type) (\w+)/m;
/** Comments, texts, and the names of the methods of an interface. */
const NOT_CODE = /\/\*[\s\S]*?\*\/|\/\/.*|'[^'\n]*'|"[^"\n]*"|^ {2}\w+(?=\(.*\): .*;$)/gm;

/** True if code refers to a name, other than as a field. */
function uses(code: string, name: string): boolean {
  return new RegExp(`(?<![\\w$]|[^.]\\.)${name}(?![\\w$]|\\??:)`).test(code.replace(NOT_CODE, ''));
}

/** A file without the declarations and imports that nothing uses. `imported` has the names that other files take from it. */
export function withoutUnusedCode(text: string, imported: ReadonlySet<string>): string {
  const [imports = '', ...parts] = text.trimEnd().split(/\n\n(?=\S)/);
  const isUnused = (part: string): boolean => {
    const [, name = ''] = DECLARATION.exec(part) ?? [];
    return !imported.has(name) && !parts.some((other) => other !== part && uses(other, name));
  };
  for (let index = parts.findIndex(isUnused); index >= 0; index = parts.findIndex(isUnused)) parts.splice(index, 1);
  const code = parts.join('\n\n');
  const isUsed = (entry: string): boolean => uses(code, entry.split(' ').at(-1) ?? '');
  const lines = [...imports.matchAll(/import (type )?(?:\{([^}]*)\}|(\* as \w+)) from (.*)/g)].flatMap(
    ([, type = '', list, all, from = '']) => {
      const entries = (list ?? all ?? '').match(/[^\s,][^,\n]*[^\s,]/g)?.filter(isUsed) ?? [];
      return entries.length === 0 ? [] : `import ${type}${all ?? `{ ${entries.join(', ')} }`} from ${from}`;
    },
  );
  return `${lines.join('\n')}\n\n${code}\n`;
}
