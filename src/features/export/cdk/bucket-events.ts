import type { RegionPlan } from '../../../catalogue/aws-resources/plan.js';
import { managedPath } from './callers.js';
import { constant, create, GAP, object, path, type Statement } from './code.js';
import { eventsOf } from './managed.js';
import { camel, pascal, sourceComment, tagged, type Scope } from './scope.js';

export function eventStatements(scope: Scope, region: RegionPlan): Statement[] {
  return eventsOf(region).flatMap(({ bucket, key, ...event }) => {
    const target = region.managed.find(({ origin }) => origin.key === event.target);
    const props = object([
      ['bucket', managedPath(bucket)],
      ['prefix', event.prefix ?? undefined],
      ['target', target && managedPath(target)],
      ['action', event.action],
      ['messageGroup', event.messageGroup ?? undefined],
    ]);
    const name = `${camel(key)}Rule`;
    scope.recordConstruct(bucket.origin, pascal(key));
    return [
      GAP,
      sourceComment(bucket.origin),
      constant(name, create('BucketEvents', path('this'), pascal(key), props)),
      tagged(name, bucket.origin),
    ];
  });
}
