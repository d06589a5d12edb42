// The input transformer that turns an event of EventBridge into a notification of S3
// (docs.aws.amazon.com/AmazonS3/latest/userguide/notification-content-structure.html, and ev-events.html beside it).

/** The values of the template, by their paths in the event. */
export const RECORD_PATHS: Readonly<Record<string, string>> = {
  account: '$.account',
  address: '$.detail.source-ip-address',
  bucket: '$.detail.bucket.name',
  etag: '$.detail.object.etag',
  key: '$.detail.object.key',
  region: '$.region',
  request: '$.detail.request-id',
  requester: '$.detail.requester',
  sequencer: '$.detail.object.sequencer',
  size: '$.detail.object.size',
  time: '$.time',
  version: '$.detail.object.version-id',
};

const RECORD = {
  eventVersion: '2.1',
  eventSource: 'aws:s3',
  awsRegion: '<region>',
  eventTime: '<time>',
  eventName: 'ObjectCreated:Put',
  userIdentity: { principalId: '<requester>' },
  requestParameters: { sourceIPAddress: '<address>' },
  responseElements: { 'x-amz-request-id': '<request>', 'x-amz-id-2': '' },
  s3: {
    s3SchemaVersion: '1.0',
    configurationId: 'events',
    bucket: { name: '<bucket>', ownerIdentity: { principalId: '<account>' }, arn: 'arn:aws:s3:::<bucket>' },
    object: { key: '<key>', size: '<size>', eTag: '<etag>', versionId: '<version>', sequencer: '<sequencer>' },
  },
};

/** The size is a number. EventBridge quotes the key itself. */
export const RECORD_TEMPLATE = JSON.stringify({ Records: [RECORD] }).replaceAll(/"(<(?:key|size)>)"/g, '$1');
