import { Stack, Validations } from 'aws-cdk-lib';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import * as ssm from 'aws-cdk-lib/aws-ssm';
import { Construct } from 'constructs';
import { SECRET_PATTERN } from '../constants';

export interface ProgramProps {
  /** Replaces the CMD of the image. */
  readonly command?: string[];
  readonly env?: Record<string, string>;
  /** Names of the secrets that the settings must have. */
  readonly secrets?: string[];
  /** A second name for some generated variables, by their first name. */
  readonly aliases?: Record<string, string>;
  /** Generated variables that the program does not get. */
  readonly omit?: string[];
  /** Its entry in the setting `programs`. */
  readonly settings: {
    /** Further variables. They override those of the design. */
    readonly env?: Record<string, string>;
    /** ARNs of secrets in Secrets Manager, by the name of their variable. */
    readonly secrets?: Record<string, string>;
    /** Name of an SSM parameter in which a pipeline stores the released image. */
    readonly releaseParameter?: string;
  };
}

/** The own variables, the secrets and the released image of a service or a function. */
export class Program extends Construct {
  readonly env: Record<string, string>;
  readonly secrets: [name: string, secret: secretsmanager.ISecret][];
  /** CloudFormation reads it at each deployment. Undefined without a release parameter. */
  readonly releasedImage?: string;
  private readonly aliases: Record<string, string>;
  private readonly omit: string[];

  constructor(scope: Construct, id: string, { env, secrets = [], aliases = {}, omit = [], settings }: ProgramProps) {
    super(scope, id);
    const { region } = Stack.of(this);
    const pattern = new RegExp('^arn:aws:secretsmanager:' + region + ':' + SECRET_PATTERN);
    this.aliases = aliases;
    this.omit = omit;
    this.env = { ...env, ...settings.env };
    this.secrets = [...new Set([...secrets, ...Object.keys(settings.secrets ?? {})])].map((name) => {
      const arn = settings.secrets?.[name] ?? '';
      if (!pattern.test(arn)) this.refuse('needs the complete ARN of a secret in ' + region + ' for ' + name);
      return [name, secretsmanager.Secret.fromSecretCompleteArn(this, name, arn)];
    });
    Validations.of(scope).acknowledge({
      id: 'CloudFormation-Validate::E1029',
      reason: 'Placeholders in the command and in variables are for the program, not for CloudFormation.',
    });
    if (settings.releaseParameter) {
      this.releasedImage = ssm.StringParameter.valueForStringParameter(this, settings.releaseParameter);
    }
  }

  /** Variables under each of their names that is not omitted. */
  withAliases<T>(variables: Record<string, T>): Record<string, T> {
    const renamed = Object.entries(variables).map(([name, value]) => [this.aliases[name] ?? name, value] as const);
    return Object.fromEntries([...renamed, ...Object.entries(variables)].filter(([name]) => !this.isOmitted(name)));
  }

  /** Throws if a name occurs twice among its own variables and these others. */
  checkNames(others: string[]): void {
    const names = [...Object.keys(this.env), ...Object.values(this.aliases), ...others.filter((name) => !this.isOmitted(name))];
    const twice = names.find((name, index, all) => all.indexOf(name) < index);
    if (twice) this.refuse('sets ' + twice + ', which is the name of another variable');
  }

  private isOmitted(name: string): boolean {
    return this.omit.includes(name) && !this.secrets.some(([own]) => own === name);
  }

  private refuse(reason: string): never {
    throw new Error(this.node.path + ': its entry in the setting "programs" ' + reason);
  }
}
