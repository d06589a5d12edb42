// A kind of a design can declare a property with the name of a standard one. The model has it with a prefix: `rails.workers`.
import type { Component } from './architecture.js';

/** The name for a `Change`, from the name that a user has typed. */
export function typedName({ kind, redeclared }: Component, name: string): string {
  return redeclared?.includes(name) ? `${kind}.${name}` : name;
}

/** The name in the text. */
export function withoutKind(name: string): string {
  return name.slice(name.indexOf('.') + 1);
}
