import type { Variables } from './objects.js';
import { PASSWORDS } from './workload.js';

/** The `env` of a container without a ConfigMap. `inputs` is the Secret with the values that the user sets. */
export function envOf(variables: Variables, inputs = PASSWORDS): object[] {
  return Object.entries(variables).map(([name, value]) =>
    typeof value === 'string'
      ? // Kubernetes would expand `$(NAME)`.
        { name, value: value.split('$').join('$$') }
      : { name, valueFrom: { secretKeyRef: { name: value.of ?? inputs, key: value.secret } } },
  );
}

/** The keys of the variables that the user sets. */
export function inputsOf(all: readonly Variables[]): string[] {
  const values = all.flatMap((variables) => Object.values(variables));
  return [...new Set(values.flatMap((value) => (typeof value === 'string' || value.of !== undefined ? [] : [value.secret])))];
}
