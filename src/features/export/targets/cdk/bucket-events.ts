import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { RECORD_PATHS, RECORD_TEMPLATE } from '../../../../catalogue/aws-plan/bucket-records.js';
import { managedPath } from './callers.js';
import { constant, create, GAP, inline, object, path, type Statement } from './code.js';
import { eventsOf } from './managed.js';
import { sourceComment, tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

const RECORDS = object([
  ['inputPathsMap', object(Object.entries(RECORD_PATHS))],
  ['inputTemplate', RECORD_TEMPLATE],
]);

export function eventStatements(scope: Scope, region: RegionPlan): Statement[] {
  return eventsOf(region).flatMap(({ bucket, key, ...event }) => {
    const target = region.managed.find(({ origin }) => origin.key === event.target);
    const prefix = event.keys.length === 1 ? event.keys[0]?.prefix : undefined;
    const props = object([
      ['bucket', managedPath(bucket)],
      ['prefix', prefix],
      ['keys', prefix === undefined && event.keys.length > 0 ? event.keys.map((each) => inline(Object.entries(each))) : undefined],
      ['target', target && managedPath(target)],
      ['action', event.action],
      ['messageGroup', event.messageGroup ?? undefined],
      ['input', event.sendsRecords ? RECORDS : undefined],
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
