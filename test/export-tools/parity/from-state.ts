import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Resource } from '../terraform/facts.js';
import { withMergedParts } from './parts.js';
import { isFields, mapTexts, settingsOf, type BuiltResource, type Fields } from './settings.js';
import { withoutName } from './types.js';

export const PROVIDER_DEFAULTS = path.join(import.meta.dirname, 'provider-defaults.json');

/** A value that the provider of these tests generates. */
const GENERATED = /arn:aws:\w+:[\w-]+:123456789012:aws_\w+\/\d+|aws_\w+-(\w+)-\d+/g;
/** Attributes that only identify their resource. */
const IDENTITIES = new Set(['id', 'name', 'url', 'bucket', 'key_id']);

/** Returns the resources of a state with their written arguments, and with the defaults that the real provider adds. */
export function resourcesOfState(state: readonly Resource[]): BuiltResource[] {
  const defaults = JSON.parse(readFileSync(PROVIDER_DEFAULTS, 'utf8')) as Record<string, Fields | undefined>;
  const references = new Map(state.flatMap(referencesTo));
  // The replica of a secret has its ARN with another region. The ARN of a log group ends with `:*` in CloudFormation.
  const resolved = (text: string): string =>
    text
      .replace(GENERATED, (value) => references.get(value.replace(/(?<=:secretsmanager:)[\w-]+/, 'us-east-1')) ?? value)
      .replaceAll('»:*', '»');
  return withMergedParts(
    state.map(({ address, type, configured }) => {
      const ofType = defaults[type];
      if (!ofType) throw new Error(`The defaults of ${type} are not recorded: see record-defaults.ts`);
      return withoutName({ id: address, type, settings: mapTexts(settingsOf(withDefaults(configured, ofType)), resolved) });
    }),
  );
}

function referencesTo({ address, values, configured }: Resource): [string, string][] {
  const written = new Set(JSON.stringify(configured).match(GENERATED));
  return [...JSON.stringify(values).matchAll(GENERATED)]
    .filter(([value]) => !written.has(value))
    .map(([value, attribute = 'id']) => [
      value,
      IDENTITIES.has(attribute) || value.startsWith('aws_route53_zone-zone_id') ? `«${address}»` : `«${address}#${attribute}»`,
    ]);
}

/** The defaults of a block apply only where that block is written. */
function withDefaults(written: unknown, defaults: unknown): unknown {
  if (!isFields(defaults)) return written ?? defaults;
  if (Array.isArray(written)) return written.map((each) => withDefaults(each, defaults));
  if (!isFields(written)) return written;
  return { ...written, ...Object.fromEntries(Object.entries(defaults).map(([key, each]) => [key, withDefaults(written[key], each)])) };
}
