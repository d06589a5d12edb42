// Manifests cannot encrypt a volume. So a component with encryption at rest needs a storage class of the owner, and stays pending without it.
import type { Component } from '../../../../model/index.js';
import type { AppliedText } from './inventory.js';

export const ENCRYPTED_CLASS = 'encrypted';

/** A claim, and its class, in YAML or JSON of any operator or chart. */
export const CLAIM = /\b(?:storage|persistence)"?:/;
export const ENCRYPTED = /\b(?:storageClass(?:Name)?|class)"?: ?"?(?:shared-files-)?encrypted\b/;

/** True if its volumes have an encrypting class. `earlier` has its objects in the last export: the class of a claim cannot change. */
export function encryptsVolumes({ properties: { encryption } }: Component, earlier: readonly AppliedText[]): boolean {
  const claims = earlier.filter(({ text }) => CLAIM.test(text));
  return claims.length > 0 ? claims.some(({ text }) => ENCRYPTED.test(text)) : encryption === 'at_rest' || encryption === 'both';
}

/** The field with the class of a disk. Without it, a claim has the default class. */
export function classField({ encrypts }: { readonly encrypts: boolean }, field = 'storageClassName'): object {
  return encrypts ? { [field]: ENCRYPTED_CLASS } : {};
}
