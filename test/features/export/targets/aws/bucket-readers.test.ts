// Runs the custom resource of the CDK that admits a distribution to a bucket, with a stand-in for S3.
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { CONSTRUCTS } from '../../../../../src/features/export/targets/cdk/generated/library.js';
import { exportArchitecture, reconcile } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';

const SITE = `
  region east "eu-west-1" { object_storage files }
  users visitors { rate: 5/s }
  cdn edge
  flow page { visitors -> edge -> files: read }`;

test('a distribution is admitted to its bucket, and to the replica in another region', async () => {
  const standby = 'region west "eu-central-1"  disaster_recovery plan { primary: east  secondary: west  strategy: pilot_light }';
  const { files } = exportArchitecture(await design(`${SITE} ${standby}`), 'cdk');
  const readers = files.find(({ path }) => path === 'lib/app-stack.ts')!.text.match(/new BucketReader\([\s\S]+?\}\);/g);
  expect(readers).toEqual([expect.stringContaining("files.link('BUCKET')"), expect.stringContaining("region: 'eu-central-1'")]);
});

test('a folder whose buckets admitted all distributions needs consent', async () => {
  const architecture = await design(SITE);
  const { files, kept } = exportArchitecture(architecture, 'cdk');
  const refusalsAfter = (last: typeof kept): unknown =>
    exportArchitecture(architecture, 'cdk', reconcile(files, null, new Map(), { kept: last }).manifest.text).refusals;
  expect(refusalsAfter(kept)).toEqual([]);
  expect(refusalsAfter({ ...kept!, sensitive: [] })).toMatchObject([{ type: 'change', component: 'edge' }]);
});

describe('The custom resource', () => {
  const TLS = { Sid: 'Tls', Effect: 'Deny' };

  /** `failures` has the names of the errors with which the next requests end. */
  function bucketWith(statements: object[], failures: string[] = []) {
    const bucket = { statements, send };
    class S3 {
      async getBucketPolicy() {
        const name = failures.shift();
        if (name) throw Object.assign(new Error('no'), { name });
        return { Policy: JSON.stringify({ Statement: bucket.statements }) };
      }

      async putBucketPolicy({ Policy }: { Policy: string }) {
        bucket.statements = JSON.parse(Policy).Statement;
      }
    }
    async function send(RequestType: string, Sid: string): Promise<Record<string, string>> {
      const bodies: Buffer[] = [];
      const exports: { handler?: (event: object) => Promise<void> } = {};
      const fetch = async (_: string, { body }: { body: Buffer }) => bodies.push(body);
      const code = /HANDLER = `([\s\S]+?)`;/.exec(CONSTRUCTS['bucket-reader'])![1]!;
      runInNewContext(code, { exports, fetch, Buffer, require: () => ({ S3 }), setTimeout: (next: () => void) => next() });
      await exports.handler!({ RequestType, PhysicalResourceId: 'earlier', ResourceProperties: { Bucket: 'files', Statement: { Sid } } });
      expect(bodies).toHaveLength(1);
      return JSON.parse(String(bodies[0]));
    }
    return bucket;
  }

  test('changes only the statement of its distribution', async () => {
    const bucket = bucketWith([TLS]);
    expect(await bucket.send('Create', 'CdnA')).toEqual({ Status: 'SUCCESS', PhysicalResourceId: 'files/CdnA' });
    await bucket.send('Create', 'CdnB');
    await bucket.send('Update', 'CdnA');
    expect(bucket.statements).toEqual([TLS, { Sid: 'CdnB' }, { Sid: 'CdnA' }]);
    expect(await bucket.send('Delete', 'CdnA')).toEqual({ Status: 'SUCCESS', PhysicalResourceId: 'earlier' });
    expect(bucket.statements).toEqual([TLS, { Sid: 'CdnB' }]);
  });

  test.each([
    ['a role that is not effective yet', 'Create', ['AccessDenied'], 'SUCCESS', [TLS, { Sid: 'CdnA' }]],
    ['a lasting refusal', 'Create', Array<string>(6).fill('AccessDenied'), 'FAILED', [TLS]],
    ['a bucket without a policy', 'Create', ['NoSuchBucketPolicy'], 'SUCCESS', [{ Sid: 'CdnA' }]],
    ['a deleted bucket', 'Delete', Array<string>(6).fill('NoSuchBucket'), 'SUCCESS', [TLS]],
  ])('answers after %s', async (_, type, failures, status, statements) => {
    const bucket = bucketWith([TLS], failures);
    expect((await bucket.send(type, 'CdnA')).Status).toBe(status);
    expect(bucket.statements).toEqual(statements);
  });
});
