// The inputs that services and functions share.
import { connectedAt } from '../../../../../catalogue/aws-resources/connected.js';
import type { FileSystemPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { ProgramPlan } from '../../../programs/application/aws-endpoints.js';
import type { Variable } from '../../../programs/application/aws-variables.js';
import { fixedArchitecture } from '../../aws-parts/stand-ins/steps.js';
import { usersOutput } from '../references/databases.js';
import { printValue, type Reader } from '../references/values.js';
import type { Root } from '../root/root.js';
import { merged } from '../syntax/blocks.js';
import { object, ref, template, type Expression } from '../syntax/hcl.js';
import { codeVariable, DEFAULT_ARCHITECTURE } from '../variables/programs.js';

/** The variable with the image or the archive, or the image of the stand-in. */
export function codeOf(root: Root, program: ProgramPlan): Expression {
  if (!program.standIn) return ref(`var.${codeVariable(program)}`);
  const { region, repository, version } = program.standIn;
  const architecture = fixedArchitecture(program) ?? root.option('cpu_architecture') ?? DEFAULT_ARCHITECTURE;
  return template(root.account(), `.dkr.ecr.${region}.amazonaws.com/${repository}:${version}-`, architecture);
}

/** The variable is optional, unless the design names secrets. */
export function ownSecretsInput(root: Root, { origin, program }: ProgramPlan): Expression | undefined {
  const name = `${origin.key}_secrets`;
  return program.secrets.length > 0 ? ref(`var.${name}`) : root.option(name);
}

export function environmentInput(reader: Reader, variables: readonly Variable[], { origin, program }: ProgramPlan): Expression {
  const values = new Map([...variables.map(({ name, value }) => [name, printValue(reader, value)] as const), ...program.env]);
  return merged(object([...values]), reader.root.option(`${origin.key}_env`));
}

/** A program that starts before it can mount its files, or before its database users exist, fails the first deployment. */
export function listPrerequisites(root: Root, region: RegionPlan, { calls }: ProgramPlan, mounts: readonly FileSystemPlan[]): Expression[] {
  const databases = new Set(calls.flatMap(({ user }) => user?.database ?? []));
  return [
    ...mounts.filter(({ origin }) => !connectedAt(region, origin.key)).map(({ origin }) => root.module(origin.key, 'mount_target_ids')),
    ...[...databases].map((key) => usersOutput(root, key, 'stack_id')),
  ];
}
