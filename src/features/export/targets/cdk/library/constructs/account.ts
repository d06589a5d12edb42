import { Aspects, CfnResource, CfnWaitConditionHandle, DefaultStackSynthesizer, Stack, type StackProps, Token } from 'aws-cdk-lib';
import type { Construct, IConstruct } from 'constructs';

export interface Account {
  /** ID of the only account to which the stacks can be deployed. Default: that of the credentials. */
  readonly account?: string;
  /** The role that the CLI assumes to deploy. Default: that of `cdk bootstrap`. */
  readonly assumeRoleArn?: string;
  /** ARN of the IAM policy that is the permissions boundary of all roles. */
  readonly permissionsBoundary?: string;
}

/** Returns the function that gives a stack its account, its region and the role for its deployment. */
export function targetOf({ account, assumeRoleArn }: Account): (region: string) => StackProps {
  if (account && assumeRoleArn && assumeRoleArn.split(':')[4] !== account) {
    throw new Error('The role in "assumeRoleArn" must belong to the account in "account"');
  }
  return (region) => ({
    env: { account: account ?? assumeRoleArn?.split(':')[4], region },
    ...(assumeRoleArn && { synthesizer: new DefaultStackSynthesizer({ deployRoleArn: assumeRoleArn }) }),
  });
}

/** The account of a construct, as cdk-nag prints it in the ARN of a finding. */
export function accountInFindings(scope: Construct): string {
  const { account } = Stack.of(scope);
  return Token.isUnresolved(account) ? '<AWS::AccountId>' : account;
}

/** Sets the permissions boundary of every role in a scope. */
export function limitRoles(scope: Construct, { permissionsBoundary }: Account): void {
  if (!permissionsBoundary) return;
  const visit = (node: IConstruct): void => {
    if (CfnResource.isCfnResource(node) && node.cfnResourceType === 'AWS::IAM::Role') {
      node.addPropertyOverride('PermissionsBoundary', permissionsBoundary);
    }
  };
  Aspects.of(scope).add({ visit });
  // The CDK adds the roles for references between regions after the aspects, and before the validation.
  scope.node.addValidation({
    validate: () => {
      scope.node.findAll().forEach(visit);
      return [];
    },
  });
}

/** CloudFormation rejects a stack without resources. One whose resources all exist already gets a placeholder. */
export function fillEmptyStacks(scope: Construct): void {
  Aspects.of(scope).add({
    visit: (node) => {
      if (Stack.isStack(node) && !node.node.findAll().some((each) => CfnResource.isCfnResource(each))) {
        new CfnWaitConditionHandle(node, 'Placeholder');
      }
    },
  });
}
