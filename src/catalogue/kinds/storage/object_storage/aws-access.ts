// The notes on the readers of a bucket.
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { accessOf } from '../../../aws-resources/permissions.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { callsByCallee } from '../../../contracts/call-graph.js';
import { hasPublicObjects } from '../../../contracts/public-buckets.js';
import { caused } from '../../../plan-parts/note.js';

export function noteAccess(view: ComponentView<'object_storage'>, context: PlanContext): void {
  const { component } = view;
  if (!hasPublicObjects(component)) {
    if (view.public_read) context.note(component, 'It stays private, because `public: off` overrides `public_read`.', 'action');
    noteWriters(view, context);
    return;
  }
  context.note(
    component,
    'Everyone can read its objects over HTTPS, from any origin, unless the account blocks public access to S3. It accepts uploads with an ACL, but ignores `public-read` and `private`.',
  );
  context.note(
    component,
    'It uses the keys of S3, because anonymous readers cannot use a KMS key. An object from before `public_read` stays private until you copy it.',
  );
  const source = context.find(view.follows ?? '');
  if (source && !hasPublicObjects(source))
    context.note(
      component,
      caused(
        { type: 'setting', property: 'public_read', value: null },
        `Anonymous readers cannot decrypt the objects that it gets from the private \`${source.id}\`. Write \`public_read: on\` in both or in neither.`,
      ),
      'broken',
    );
}

/** Storage libraries ask for an object before they write it. S3 has no permission for HeadObject alone. */
function noteWriters({ id }: ComponentView<'object_storage'>, context: PlanContext): void {
  const { design } = context;
  for (const [from, calls] of Map.groupBy(callsByCallee(design).get(id) ?? [], ({ call }) => call.from)) {
    const program = context.find(from);
    if (!program?.written.some(({ name }) => ['image', 'handler', 'env'].includes(name))) continue;
    const access = accessOf({ operations: calls.map(({ call }) => call.operation) });
    if (access.has('read') || access.has('default')) continue;
    context.note(
      program,
      `It may only write to \`${id}\`, so S3 refuses its HeadObject. If it checks for an object first, as django-storages can, add \`${from} -> ${id}: read\` to a flow.`,
    );
  }
}
