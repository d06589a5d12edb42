/** Removes the middle of a long name. Both ends stay, because the names in one system have the same start. */
export function shortenedName(name: string, most: number): string {
  const characters = Array.from(name);
  if (characters.length <= most) return name;
  const start = Math.floor((most - 1) / 2);
  return [...characters.slice(0, start), '…', ...characters.slice(start + 1 - most)].join('');
}
