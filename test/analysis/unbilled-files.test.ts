import { expect, test } from 'vitest';
import { solved } from '../catalogue/kinds/design.js';

const UPLOAD = 'u -> api -> files: write { size: 2MB }';
const DOWNLOAD = 'u -> api -> files: read { size: 2MB }';
const answered = (size: string): string => DOWNLOAD.replace('api', `api { response: ${size} }`);

// 20/s × 2 MB × 730 h are 95.6 TiB.
test.each([
  [UPLOAD, '', '', null, /95\.6TiB a month that are written to files/],
  [UPLOAD, '', 'retention: 30d', false, /^$/],
  [UPLOAD, '', 'retention: 1d', true, /^$/],
  [UPLOAD.replace('size', 'insert: off, size'), '', '', true, /^$/],
  // Each month adds $210, so only a later month breaks the limit.
  [UPLOAD.replace('2MB', '200KB'), '', '', null, /9\.56TiB a month/],
  [UPLOAD.replace('2MB', '2KB'), '', '', true, /^$/],
  [DOWNLOAD, 'in: home', '', null, /95\.6TiB a month that f may send to u: write `response` on the call of u$/],
  [answered('2MB'), '', '', null, /: put api in a region$/],
  [answered('2MB'), 'in: home', '', false, /^$/],
  [answered('2KB'), '', '', true, /^$/],
])('a budget with `%s` %s %s gives %s', async (flow, api, files, passed, reason) => {
  const { expectations } = await solved(`${api && 'region home "us-east-1"'} users u { rate: 20/s } app_server api { time: 1ms  ${api} }
    object_storage files { ${api} ${files} } flow f { ${flow} } expect cost() < $1000/mo`);
  expect([expectations[0]?.passed, expectations[0]?.reason ?? '']).toEqual([passed, expect.stringMatching(reason)]);
});
