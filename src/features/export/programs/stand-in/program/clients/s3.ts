import { S3 } from '@aws-sdk/client-s3';
import type { Open } from '../client.js';
import { except, optionsOf } from './aws.js';

export const open: Open = async (link, settings) => {
  const Bucket = settings.need('BUCKET');
  const s3 = new S3({ ...optionsOf(link, settings), forcePathStyle: !link.onAws });
  // A local server has a login, and starts empty.
  if (settings.get('USER') && !(await s3.headBucket({ Bucket }).catch(except('NotFound'))))
    await s3.createBucket({ Bucket }).catch(except('BucketAlreadyOwnedByYou'));
  return {
    connect: () => ({
      read: async (Key) => (await s3.getObject({ Bucket, Key }).catch(except('NoSuchKey')))?.Body?.transformToByteArray(),
      // A batch is one object.
      write: (keys, value) => s3.putObject({ Bucket, Key: keys[0], Body: value.repeat(keys.length) }),
      delete: (Key) => s3.deleteObject({ Bucket, Key }),
    }),
  };
};
