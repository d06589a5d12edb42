// The way in which the callers of an external service log in: with an API key, with their role on AWS, or not at all.
import type { Service } from './units.js';

/** An IAM statement that allows actions. */
interface ApiGrant {
  readonly actions: readonly string[];
  readonly resources: readonly string[];
}

/** An action names its service and at least the start of its verb. */
const ACTION = /^[a-z][a-z\d-]*:[A-Z][A-Za-z\d]*\*?$/;
const ARN = /^arn:aws:[a-z\d-]+:[\w:/*.@+=,-]+$/;

export function needsKey({ credentials, iam_actions: actions }: Service): boolean {
  return (credentials ?? (actions ? 'none' : 'api_key')) === 'api_key';
}

/** The SDK of AWS finds the address of an API itself. */
export function needsUrl({ url, iam_actions: actions }: Service): boolean {
  return url !== undefined || actions === undefined;
}

/** Null without a valid action. A list of resources without a valid one grants nothing, and not all resources. */
export function grantOf({ iam_actions = [], iam_resources }: Service, note: (message: string) => void = () => undefined): ApiGrant | null {
  const valid = (all: readonly string[], property: string, pattern: RegExp, form: string): string[] =>
    [...new Set(all)].filter((each) => {
      if (!pattern.test(each)) note(`Entry ${all.indexOf(each) + 1} of \`${property}\` is not exported: it needs ${form}.`);
      return pattern.test(each);
    });
  const actions = valid(iam_actions, 'iam_actions', ACTION, 'an action such as `ses:SendEmail` or `ses:Send*`');
  const resources = iam_resources ? valid(iam_resources, 'iam_resources', ARN, 'an ARN') : ['*'];
  return actions.length > 0 && resources.length > 0 ? { actions, resources } : null;
}

/** Services of AWS that a design can state only as an external one. */
const AWS_PRODUCT = /(?:^|_)(?:ses|sns|bedrock|textract|rekognition|comprehend|polly|eventbridge|firehose|athena|sagemaker)(?:_|$)/i;
/** The address of a gateway, a bucket or a load balancer can belong to anyone. */
const AWS_API = /^https:\/\/(?!s3\b)[a-z-]+\.[a-z]{2}-[a-z]+-\d\.amazonaws\.com(?:\/|$)/;

/** True for a service that looks like an API of AWS, and states no login. */
export function seemsAwsApi({ name, url, credentials, iam_actions: actions }: Service): boolean {
  return (credentials ?? actions) === undefined && (url === undefined ? AWS_PRODUCT.test(name) : AWS_API.test(url));
}

/** The note of a target without roles of AWS. */
export const OWN_AWS_LOGIN =
  '`iam_actions` and `iam_resources` are exported only to AWS. Give its callers a login of AWS, such as `AWS_ACCESS_KEY_ID` in their `secrets`.';
