// No API of AWS creates a database user, so a deployment must run a task in the VPC and wait for it. Terraform has no resource for that, and no
// function without a zip archive. Both tools therefore deploy this CloudFormation template, once for each database.
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { RUN_TASK } from './runner.js';
import { CREATE_USERS } from './script.js';

export const USERS_TEMPLATE = 'database-users.yaml';

function indent(text: string, spaces: number): string {
  return text.trimEnd().replaceAll(/^(?=.)/gm, ' '.repeat(spaces));
}

const TEXT = `AWSTemplateFormatVersion: '2010-09-09'
Description: Creates the database user of each program, in a task that runs when a parameter changes. Only that task reads the master password.

Parameters:
  Image: { Type: String }
  Client: { Type: String, AllowedValues: [psql, mysql, mariadb] }
  Hosts: { Type: CommaDelimitedList, Description: The primary of each shard. }
  Port: { Type: Number }
  Database: { Type: String }
  MasterSecrets: { Type: CommaDelimitedList, Description: ARNs in the order of the hosts. }
  UserNames: { Type: CommaDelimitedList, AllowedPattern: '^[a-z][a-z0-9_]*$' }
  UserSecrets: { Type: CommaDelimitedList, Description: ARNs in the order of the names. }
  SecretsVersion: { Type: String, Description: Changes with the passwords. }
  Vpc: { Type: String }
  Subnets: { Type: CommaDelimitedList, Description: They need a route to the APIs of AWS and to the registry of the image. }
  DatabaseGroup: { Type: String, Description: Security group of the database. }
  DataKey: { Type: String }
  LogsKey: { Type: String }
  LogRetentionDays: { Type: Number }
  PermissionsBoundary: { Type: String, Default: '' }

Conditions:
  HasBoundary: { 'Fn::Not': [{ 'Fn::Equals': [{ Ref: PermissionsBoundary }, ''] }] }

Resources:
  # It outlives a rollback, because it has the cause.
  Logs:
    Type: AWS::Logs::LogGroup
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      KmsKeyId: { Ref: LogsKey }
      RetentionInDays: { Ref: LogRetentionDays }

  Cluster:
    Type: AWS::ECS::Cluster

  TaskGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: The task that creates database users
      VpcId: { Ref: Vpc }
      SecurityGroupEgress:
        - { IpProtocol: tcp, FromPort: { Ref: Port }, ToPort: { Ref: Port }, DestinationSecurityGroupId: { Ref: DatabaseGroup } }
        - { IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 0.0.0.0/0 }

  DatabaseRule:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      Description: The task that creates database users
      GroupId: { Ref: DatabaseGroup }
      SourceSecurityGroupId: { Ref: TaskGroup }
      IpProtocol: tcp
      FromPort: { Ref: Port }
      ToPort: { Ref: Port }

  ExecutionRole:
    Type: AWS::IAM::Role
    Properties:
      PermissionsBoundary: { 'Fn::If': [HasBoundary, { Ref: PermissionsBoundary }, { Ref: 'AWS::NoValue' }] }
      AssumeRolePolicyDocument:
        Version: '2012-10-17'
        Statement:
          - { Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: 'sts:AssumeRole' }
      Policies:
        - PolicyName: start-task
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - { Effect: Allow, Action: 'secretsmanager:GetSecretValue', Resource: { Ref: MasterSecrets } }
              - { Effect: Allow, Action: 'secretsmanager:GetSecretValue', Resource: { Ref: UserSecrets } }
              - { Effect: Allow, Action: 'kms:Decrypt', Resource: { Ref: DataKey } }
              - { Effect: Allow, Action: ['logs:CreateLogStream', 'logs:PutLogEvents'], Resource: { 'Fn::GetAtt': [Logs, Arn] } }

  RunnerRole:
    Type: AWS::IAM::Role
    Properties:
      PermissionsBoundary: { 'Fn::If': [HasBoundary, { Ref: PermissionsBoundary }, { Ref: 'AWS::NoValue' }] }
      AssumeRolePolicyDocument:
        Version: '2012-10-17'
        Statement:
          - { Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: 'sts:AssumeRole' }
      Policies:
        - PolicyName: run-task
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: 'ecs:RegisterTaskDefinition'
                Resource: { 'Fn::Sub': 'arn:aws:ecs:\${AWS::Region}:\${AWS::AccountId}:task-definition/\${Cluster}:*' }
              # IAM cannot limit this action to a resource.
              - { Effect: Allow, Action: 'ecs:DeregisterTaskDefinition', Resource: '*' }
              - Effect: Allow
                Action: ['ecs:RunTask', 'ecs:DescribeTasks', 'ecs:StopTask']
                Resource: '*'
                Condition: { ArnEquals: { 'ecs:cluster': { 'Fn::GetAtt': [Cluster, Arn] } } }
              - { Effect: Allow, Action: 'iam:PassRole', Resource: { 'Fn::GetAtt': [ExecutionRole, Arn] } }

  Runner:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: nodejs26.x
      Handler: index.handler
      Role: { 'Fn::GetAtt': [RunnerRole, Arn] }
      MemorySize: 256
      Timeout: 900
      Code:
        ZipFile: |
${indent(RUN_TASK, 10)}

  Users:
    Type: Custom::DatabaseUsers
    DependsOn: DatabaseRule
    Properties:
      ServiceToken: { 'Fn::GetAtt': [Runner, Arn] }
      ServiceTimeout: 960
      Region: { Ref: 'AWS::Region' }
      Cluster: { Ref: Cluster }
      ExecutionRole: { 'Fn::GetAtt': [ExecutionRole, Arn] }
      SecurityGroup: { Ref: TaskGroup }
      LogGroup: { Ref: Logs }
      Image: { Ref: Image }
      Client: { Ref: Client }
      Hosts: { Ref: Hosts }
      Port: { Ref: Port }
      Database: { Ref: Database }
      MasterSecrets: { Ref: MasterSecrets }
      UserNames: { Ref: UserNames }
      UserSecrets: { Ref: UserSecrets }
      SecretsVersion: { Ref: SecretsVersion }
      Subnets: { Ref: Subnets }
      Script: |
${indent(CREATE_USERS, 8)}
`;

export function listUserTemplates({ regions }: Plan): ExportFile[] {
  const isNeeded = regions.some(({ databases }) => databases.some(({ users }) => users));
  return isNeeded ? [{ path: USERS_TEMPLATE, text: TEXT, isLibrary: true }] : [];
}
