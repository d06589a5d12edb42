// Names and literals in exported JavaScript and TypeScript.

/** The name of a property or constant: `order_items` → `orderItems`. */
export function camel(key: string): string {
  return key.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/** The name of a class or the ID of a construct: `order_items` → `OrderItems`. */
export function pascal(key: string): string {
  const name = camel(key);
  return (name[0] ?? '').toUpperCase() + name.slice(1);
}

/** A string literal that JavaScript parses to the same code units. It has double quotes only if these need fewer escapes. */
export function quote(text: string): string {
  const json = JSON.stringify(text).slice(1, -1);
  const escaped = json.replace(/[\u007f-\u009f\p{Cf}\u2028\u2029]/gu, (character) =>
    Array.from({ length: character.length }, (_, index) => `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`).join(''),
  );
  const singles = text.split("'").length;
  const doubles = text.split('"').length;
  if (singles > doubles) return `"${escaped}"`;
  return `'${escaped.replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}
