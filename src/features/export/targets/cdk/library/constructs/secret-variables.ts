import { SecretValue, Validations } from 'aws-cdk-lib';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import type { ProgramProps } from './program';

/** A text, or a secret of the service by the name of its variable. `field` is a JSON key. */
type Part = string | { readonly secret: string; readonly field?: string };

export interface SecretVariablesProps {
  readonly task: ecs.TaskDefinition;
  readonly key: kms.IKey;
  /** The generated secrets of the service. */
  readonly secrets: Record<string, secretsmanager.ISecret>;
  readonly settings: ProgramProps['settings'];
  /** Another `revision` replaces the secret of a variable with several parts, and so starts new tasks. */
  readonly variables: Record<string, { readonly parts: Part[]; readonly revision?: string }>;
}

/** Further variables of a service that contain its secrets. CloudFormation joins several parts into a secret of their own. */
export class SecretVariables extends Construct {
  constructor(scope: Construct, id: string, { task, key, secrets, settings, variables }: SecretVariablesProps) {
    super(scope, id);
    const container = task.defaultContainer;
    if (!container) throw new Error(this.node.path + ': the task has no container');
    const arnOf = (name: string): string => secrets[name]?.secretArn ?? settings.secrets?.[name] ?? '';
    // A dynamic reference: the template has only the ARN.
    const textOf = (part: Part): string =>
      typeof part === 'string' ? part : SecretValue.secretsManager(arnOf(part.secret), { jsonField: part.field }).unsafeUnwrap();
    // Imported by ARNs: the constructs would add the role to the policy of the key, which is in another stack.
    const encryptionKey = kms.Key.fromKeyArn(this, 'Data-Key', key.keyArn);
    const add = (name: string, arn: string, field?: string): void => {
      container.addSecret(name, ecs.Secret.fromSecretsManager(secretsmanager.Secret.fromSecretCompleteArn(this, name, arn), field));
    };
    for (const [name, { parts, revision = '' }] of Object.entries(variables)) {
      if (Object.keys({ ...settings.env, ...settings.secrets }).includes(name)) {
        throw new Error(scope.node.path + ': its entry in the setting "programs" sets ' + name + ', which is the name of another variable');
      }
      const [first] = parts;
      if (parts.length === 1 && typeof first === 'object') {
        add(name, arnOf(first.secret), first.field);
        continue;
      }
      const composed = new secretsmanager.Secret(this, name + '-' + revision, {
        description: name + ' of ' + scope.node.id,
        encryptionKey,
        secretStringValue: SecretValue.unsafePlainText(parts.map(textOf).join('')),
      });
      Validations.of(composed).acknowledge({ id: 'AwsSolutions-SMG4', reason: 'It repeats another secret, whose rotation is manual.' });
      add(name, composed.secretArn);
    }
  }
}
