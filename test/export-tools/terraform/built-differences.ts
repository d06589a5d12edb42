/** Checks `built`, with which the unit tests read an export, against a state of Terraform. */
import type { ExportFile } from '../../../src/features/export/index.js';
import { isUnknown } from '../../../src/features/import/aws/references.js';
import { built } from '../../features/export/built/index.js';
import { ALERT_EMAIL, declares } from './check.js';
import type { Resource } from './facts.js';

/** The resources that only one side has, and the known arguments with another value. */
export function builtDifferences(files: readonly ExportFile[], state: readonly Resource[]): string[] {
  // The provider chooses the keys of the records that validate a certificate.
  const isCompared = ({ address }: { address: string }): boolean => !/^aws_route53_record\.\w+_certificate\[/.test(address);
  const applied = new Map(state.filter(isCompared).map(({ address, values }) => [address, values]));
  const evaluated = built({ files }, declares(files, 'alert_email') ? { alert_email: ALERT_EMAIL } : {})
    .resources()
    .filter(isCompared);
  const addresses = new Set(evaluated.map(({ address }) => address));
  return [
    ...[...applied.keys()].filter((address) => !addresses.has(address)).map((address) => `${address} is not evaluated`),
    ...evaluated.flatMap(({ address, values }) => {
      const real = applied.get(address);
      if (!real) return `${address} is not applied`;
      // A state has no write-only arguments.
      const wrong = Object.keys(values).filter((name) => !name.endsWith('_wo') && !agrees(values[name], real[name]));
      return wrong.map((name) => `${address}.${name} is ${JSON.stringify(real[name])}, not ${JSON.stringify(values[name])}`);
    }),
  ];
}

/** Terraform converts values to the types of the schema, and orders the items of a set. */
function agrees(evaluated: unknown, real: unknown): boolean {
  if (evaluated === null || isUnknown(evaluated)) return true;
  if (Array.isArray(evaluated)) {
    const items: unknown[] = [real ?? []].flat();
    return items.length === evaluated.length && evaluated.every((each) => items.some((item) => agrees(each, item)));
  }
  if (typeof evaluated !== 'object') return String(evaluated as string) === String(real);
  return Object.entries(evaluated).every(([name, each]) => agrees(each, (real as Record<string, unknown> | null)?.[name]));
}
