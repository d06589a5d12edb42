import { Fn, Stack } from 'aws-cdk-lib';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';

/** The replica of a secret in the region of a scope. */
export function copiedSecret(scope: Construct, id: string, secret: secretsmanager.ISecret): secretsmanager.ISecret {
  const { region, account } = Stack.of(scope);
  // A replica has the name of its secret, with the same random suffix.
  const name = Fn.select(6, Fn.split(':', secret.secretArn));
  const arn = Fn.join(':', ['arn', 'aws', 'secretsmanager', region, account, 'secret', name]);
  return secretsmanager.Secret.fromSecretCompleteArn(scope, id, arn);
}
