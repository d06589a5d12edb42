// Only `public_read` opens the objects of a bucket, and only for GetObject.
import { expect, test } from 'vitest';
import { gapsOf } from '../../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';

const site = (bucket: string, call = 'read'): string => `
  region eu "eu-west-1" { load_balancer entry  app_server api { image: "shop/api:1" }  object_storage media { ${bucket} } }
  users people { rate: 1/s }
  flow upload { people -> entry -> api -> media: write }
  flow direct { people -> media: ${call} }`;
const OPEN = 'public_read: on';

test.each([
  [OPEN, 'read', []],
  [OPEN, 'write', [expect.stringMatching(/no permission for `write`.*signed_by: api \}` on the call$/)]],
  ['public: on', 'read', [expect.stringMatching(/signed_by: api.*write `public_read: on` in `media`/)]],
  [`${OPEN}  public: off`, 'read', [expect.stringContaining('private bucket')]],
])('with %s, a %s of users has its gaps', async (bucket, call, causes) => {
  const source = site(bucket, call);
  expect(gapsOf(await design(source), await planned(source)).map(({ cause }) => cause)).toEqual(causes);
});

test('Terraform opens only the bucket that says so', async () => {
  const partsOf = async (bucket: string) => {
    const resources = built(exportArchitecture(await design(site(bucket)), 'terraform')).resources();
    const part = (name: string) =>
      resources.find(({ type, address }) => type === `aws_s3_bucket_${name}` && address.includes('media'))?.values;
    const { Statement } = JSON.parse(part('policy')?.policy as string) as { Statement: { Effect: string }[] };
    return {
      allowed: Statement.filter(({ Effect }) => Effect === 'Allow'),
      block: part('public_access_block'),
      rest: JSON.stringify(['server_side_encryption_configuration', 'ownership_controls', 'cors_configuration'].map(part)),
    };
  };
  const [open, closed] = [await partsOf(OPEN), await partsOf('public: on')];
  expect(open.allowed).toMatchObject([{ Principal: '*', Action: ['s3:GetObject'] }]);
  expect(open.block).toMatchObject({ block_public_acls: false, block_public_policy: false, ignore_public_acls: true });
  expect(open.rest).toMatch(/AES256.*BucketOwnerPreferred.*"GET","HEAD"/);
  expect(closed.allowed).toEqual([]);
  expect(closed.block).toMatchObject({ block_public_acls: true, block_public_policy: true, restrict_public_buckets: true });
  expect(closed.rest).toMatch(/aws:kms.*BucketOwnerEnforced/);
});

test.each([
  ['cdk', /publicRead: true/],
  ['compose', /allows `s3:GetObject` to `\*`/],
  ['kubernetes', /allows `s3:GetObject` to everyone/],
] as const)('%s follows `public_read` alone', async (target, sign) => {
  const textOf = async (bucket: string): Promise<string> => JSON.stringify(exportArchitecture(await design(site(bucket)), target));
  expect([sign.test(await textOf(OPEN)), sign.test(await textOf('public: on'))]).toEqual([true, false]);
});

test('a writer of public objects may send an ACL and HeadObject, and another writer is told', async () => {
  const [open, closed] = [await planned(site(OPEN)), await planned(site(''))];
  const actions = [open, closed].map((each) => only(each).services[0]?.uses[0]?.actions);
  expect(actions[0]).toEqual(expect.arrayContaining(['s3:GetObject', 's3:ListBucket', 's3:PutObjectAcl']));
  expect(actions[1]).toEqual(['s3:AbortMultipartUpload', 's3:DeleteObject', 's3:PutObject']);
  expect([open, closed].map((each) => notesOf(each, 'api').includes('`api -> media: read`'))).toEqual([false, true]);
});

test('the copy in a standby region is public too', async () => {
  const source = `${site(OPEN)}  region us "us-east-1"  disaster_recovery plan { strategy: warm_standby  primary: eu  secondary: us }`;
  const { regions } = await planned(source);
  expect(regions.flatMap(({ managed }) => managed.filter(({ is }) => is === 'bucket'))).toMatchObject([
    { publicRead: true },
    { publicRead: true },
  ]);
});

test('a public copy of a private bucket is a warning', async () => {
  const { notes } = await planned(`region eu "eu-west-1" { object_storage source }
    region us "us-east-1" { object_storage copy { follows: source  ${OPEN} } }`);
  expect(notes.filter(({ warning }) => warning === 'broken')).toMatchObject([{ component: 'copy', cause: { property: 'public_read' } }]);
});
