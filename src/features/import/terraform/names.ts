import { withoutSecrets } from '../secrets/index.js';

/** The most specific part of a resource address: its key, its name, or the name of its module. Empty when all are generic. */
export function nameOfAddress(address: string): string {
  const parts = [...withoutSecrets(address).matchAll(/\b[\w-]+\.([\w-]+)(?:\["([^"]*)"\]|\[\d+\])?/g)].flatMap(([, name, key]) => [
    name,
    key,
  ]);
  const specific = parts.filter((part) => part !== undefined && !/^(?:this|main|default|service|db_instance|\d+)$/.test(part));
  // A dead-letter queue in a module is named after its source.
  return specific.slice(specific.at(-1) === 'dead_letters' ? -2 : -1).join('_');
}
