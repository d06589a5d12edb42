import { at, list, text, texts, unique } from '../data.js';
import type { Component } from '../system.js';
import { withDefinitions } from './programs.js';
import { reference } from './references.js';
import { textOf, valuesOf, type Resource, type Resources } from './resources.js';

/** Access to the data of a resource that an IAM policy allows. */
export interface Grant {
  readonly policy: Resource;
  readonly target: Resource;
  readonly sends: boolean;
  readonly receives: boolean;
  /** True when none of its actions changes data. */
  readonly onlyReads: boolean;
}

// IAM ignores the case of actions.
const RECEIVES = /:(?:ReceiveMessage|GetRecords|ReadData)|^sqspoller|^kinesisstreamread/i;
const SENDS = /:(?:SendMessage|PutRecord|WriteData|Publish|PutEvents)|^sqssend|^snspublish/i;
const READS =
  /:(?:Get|BatchGet|List|Describe|Query|Scan|Select|ConditionCheck|PartiQLSelect|ESHttp(?:Get|Head))|^(?:s3|dynamodb)readpolicy$/i;
const USES =
  /^(?:(?:s3|dynamodb|sqs|sns|kinesis):\*|s3:(?:Get|Put|Delete)(?:Object|\*)|dynamodb:(?:\w+Items?|Query|Scan)|lambda:Invoke|es:ESHttp|cassandra:|neptune-db:|rds-data:|elasticfilesystem:Client|(?:s3|dynamodb|lambda)\w+policy$)/i;

export function grantsOf(program: Resource, resources: Resources): Grant[] {
  const direct = withDefinitions(program, resources).flatMap((each) =>
    resources.targets(each, 'taskrolearn role iaminstanceprofile instancerolearn'),
  );
  const roles = [...direct, ...direct.flatMap((each) => resources.targets(each, 'role roles'))].filter(({ type }) => type === 'iam_role');
  const holders = [
    ...roles,
    ...roles.flatMap((role) =>
      resources.attached(role, 'iam_role_policy iam_policy iam_role_policy_attachment iam_policy_attachment', 'role roles rolename'),
    ),
  ];
  return unique([program, ...holders, ...holders.flatMap((each) => resources.targets(each, 'policyarn managedpolicyarns'))]).flatMap(
    (policy) => {
      const documents = [policy, ...resources.targets(policy, 'policy').filter(({ type }) => type.endsWith('iam_policy_document'))];
      // A policy template of SAM has its name as the only key.
      const templates = list(policy.values, 'policies').map((each) => ({ action: Object.keys(each ?? {}), resource: each }));
      return [...documents.flatMap((each) => valuesOf(each, 'statement')), ...templates].flatMap((statement) => {
        const actions = texts(at(statement, 'action') ?? at(statement, 'actions'));
        const [sends = false, receives = false, uses] = [SENDS, RECEIVES, USES].map((pattern) =>
          actions.some((action) => pattern.test(action)),
        );
        if (text(statement, 'effect') === 'Deny' || !(sends || receives || uses)) return [];
        return resources
          .named(at(statement, 'resource') ?? at(statement, 'resources'), false)
          .map((target) => ({ policy, target, sends, receives, onlyReads: actions.every((action) => READS.test(action)) }));
      });
    },
  );
}

const MEMBERSHIP = 'securitygroups securitygroupids vpcsecuritygroupids vpcsecuritygroups groupset';
const SOURCE = 'securitygroups sourcesecuritygroupid referencedsecuritygroupid';

/** The components at both ends of each ingress rule between security groups. */
export function admissionsOf(components: ReadonlyMap<Resource, Component>, resources: Resources): { from: Component[]; to: Component[] }[] {
  const memberships = [...components].flatMap(([resource, component]) => {
    const named = withDefinitions(resource, resources).flatMap((each) => resources.targets(each, MEMBERSHIP));
    // Where a state has lost the attribute, the only security group among the dependencies is that of the resource.
    const needed = resources
      .named(resource.dependencies?.flatMap((id) => [reference(id), reference(`${id}[0]`)]))
      .filter(({ type }) => type === 'security_group');
    // A module that is not on the disk stands for its own security group too.
    return [resource, ...(named.length === 0 && needed.length === 1 ? needed : named)].map((group) => ({ group, component }));
  });
  const members = Map.groupBy(memberships, ({ group }) => group);
  const inGroups = (groups: readonly Resource[]): Component[] =>
    unique(groups.flatMap((group) => members.get(group) ?? []).map(({ component }) => component));
  return resources.all.flatMap((resource) => {
    const isRule =
      resource.type === 'vpc_security_group_ingress_rule' ||
      (resource.type === 'security_group_rule' && textOf(resource, 'type') === 'ingress');
    const rules = isRule
      ? resource
      : { values: valuesOf(resource, 'ingress securitygroupingress securitygroupingressrules ingresswithsourcesecuritygroupid') };
    const targets = isRule ? resources.targets(resource, 'securitygroupid groupid') : [resource];
    const sources = resources.named([valuesOf(rules, SOURCE), valuesOf(resource, 'allowedsecuritygroups allowedsecuritygroupids')]);
    return sources.filter((source) => !targets.includes(source)).map((source) => ({ from: inGroups([source]), to: inGroups(targets) }));
  });
}
