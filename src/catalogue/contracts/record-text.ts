// Edits the text of a record such as `{ errors: 50%, window: 10s }`, so that a fix keeps its other fields.
import { escapeRegExp } from '../../base/index.js';
import { fieldText, setField } from '../../model/index.js';

export function hasField(record: string, field: string): boolean {
  return fieldPattern(field).test(record);
}

/** Renames a field of a record. */
export function renameField(record: string, field: string, name: string): string {
  return record.replace(fieldPattern(field), `$1${name}$3`);
}

/** Replaces the value of a field, or adds the field. */
export function withField(record: string, field: string, value: string): string {
  if (fieldText(record, field) !== undefined) return setField(record, field, value);
  return /^\{\s*\}$/.test(record) ? `{ ${field}: ${value} }` : record.replace(/^\{(\s*)/, `{$1${field}: ${value}, `);
}

function fieldPattern(field: string): RegExp {
  const escaped = escapeRegExp(field);
  return new RegExp(`((?:^|[{,\\s])\\s*)("?${escaped}"?)(\\s*:\\s*)`);
}
