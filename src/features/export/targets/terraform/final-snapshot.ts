import { call, list, nested, ref, template, type Expression } from './syntax/hcl.js';

/**
 * The name of the snapshot that AWS takes when a database is destroyed. It contains the time of the creation, because AWS refuses a name that exists, so
 * that a rebuilt environment could not be destroyed again. The resource has to ignore its changes.
 */
export function finalSnapshot(name: string | Expression): Expression {
  return template(name, '-final-', call('formatdate', 'YYYYMMDDhhmmss', call('timestamp')));
}

/** A `lifecycle` block that ignores changes of some arguments. */
export function ignoreChanges(...names: readonly string[]): ReturnType<typeof nested> {
  return nested('lifecycle', [['ignore_changes', list(names.map((name) => ref(name)))]]);
}
