// One Secret for each key of `secrets.env`. Kustomize adds the hash of a value to the name, so a change restarts only the pods that read it.
import { kebab, shorten, slug } from '../../../../catalogue/plan-parts/names.js';
import { PASSWORDS } from './workload.js';

/** The file with the replacements. */
export const SECRET_KEYS = 'secret-keys.yml';

/** The generator of the Secret with all keys. */
const SHARED_SECRET = { name: PASSWORDS, envs: ['secrets.env'] };

function secretOf(key: string): string {
  return `secret--${kebab(shorten(slug(key), 200))}`;
}

/** Kustomize reads only whole files. So it copies each value from a Secret with all keys, which it does not apply. */
export function separateSecrets(keys: readonly string[]): { readonly generators: object[]; readonly replacements: object[] } {
  return {
    generators: [
      { ...SHARED_SECRET, options: { annotations: { 'config.kubernetes.io/local-config': 'true' } } },
      ...[...Map.groupBy(keys, secretOf)].map(([name, own]) => ({ name, literals: own.map((key) => `${key}=`) })),
    ],
    replacements: keys.map((key) => ({
      source: { kind: 'Secret', name: PASSWORDS, fieldPath: `data.${key}` },
      targets: [{ select: { kind: 'Secret', name: secretOf(key) }, fieldPaths: [`data.${key}`] }],
    })),
  };
}

/** A copy of an object whose containers read the separate Secrets. */
export function withSeparateSecrets(value: unknown, field = ''): unknown {
  if (Array.isArray(value)) return value.map((each) => withSeparateSecrets(each));
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const { name, key } = value as Record<string, unknown>;
  if (field === 'secretKeyRef' && name === PASSWORDS && typeof key === 'string') return { name: secretOf(key), key };
  const copy: Record<string, unknown> = { ...value };
  for (const inner of Object.keys(copy)) if (typeof copy[inner] === 'object') copy[inner] = withSeparateSecrets(copy[inner], inner);
  return copy;
}
