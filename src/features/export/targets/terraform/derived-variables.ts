// The variables for the references in `env`. ECS cannot join a secret with a text, so such a value is a secret of its own.
import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { DerivedVariable, VariableTerm } from '../../../../catalogue/contracts/program.js';
import type { ProgramPlan } from '../../programs/application/aws-endpoints.js';
import { hasSecret, secretSources, type SecretSource } from '../../programs/application/aws-secrets.js';
import { joined, pieceOf } from '../../programs/application/references.js';
import { access, call, comment, expression, list, ref, template, type Expression } from './syntax/hcl.js';
import { secretsOf, type SecretLink, type Variable } from './links.js';
import { referencesIn } from './references.js';
import type { Scope } from './scope.js';
import { hasGeneratedPasswords } from './secret.js';
import { keyArn } from './security.js';

const FILE = 'compute.tf';
const VERSION = 'aws_secretsmanager_secret_version';

export class DerivedVariables {
  private readonly sources: ReadonlyMap<string, SecretSource>;
  private readonly all: readonly DerivedVariable[];

  constructor(
    private readonly plan: Plan,
    private readonly region: RegionPlan,
    private readonly caller: ProgramPlan,
    private readonly generated: readonly Variable[],
  ) {
    this.all = caller.program.derived ?? [];
    this.sources = secretSources(plan, region, caller);
  }

  variables(): Variable[] {
    return this.all.flatMap((each) => (hasSecret(each, this.sources) ? [] : { name: each.name, value: this.valueOf(each) }));
  }

  secrets(): SecretLink[] {
    return this.all.flatMap((each) => {
      const [source] = this.sourcesOf(each);
      if (!source) return [];
      return { name: each.name, arn: each.isComposed ? this.composedArn(each) : this.valueFrom(source) };
    });
  }

  /** Prints the composed secrets, and returns their ARNs. Their values are in neither the state nor a plan file. */
  print(scope: Scope): Expression[] {
    const {
      region,
      caller: { origin },
    } = this;
    const composed = this.all.filter((each) => each.isComposed);
    const readerOf = (secret: string): string => `${origin.key}__reads_${secret.toLowerCase()}`;
    for (const secret of new Set(composed.flatMap((each) => this.sourcesOf(each).map((source) => source.secret)))) {
      const arn = this.arnOf(secret);
      const written = referencesIn(arn).flatMap((path) => /^aws_secretsmanager_secret\.(\w+)/.exec(path)?.[1] ?? []);
      const first = written.length > 0 ? list(written.map((label) => ref(`${VERSION}.${label}`))) : undefined;
      scope.ephemeral(FILE, VERSION, readerOf(secret), [['secret_id', arn], null, ['depends_on', first]], region);
    }
    const read = ({ secret, field }: SecretSource): Expression => {
      const text = ref(`ephemeral.${VERSION}.${readerOf(secret)}.secret_string`);
      return field === '' ? text : access(call('jsondecode', text), expression(field));
    };
    for (const each of composed) {
      const label = this.labelOf(each);
      // The provider fails on a write-only version that is unknown in a plan, so the address is part of the name instead.
      const revision = call('substr', call('sha256', this.valueOf(each)), 0, 8);
      scope.resource(
        FILE,
        'aws_secretsmanager_secret',
        label,
        [
          comment('Another address replaces the secret, and so the tasks.'),
          ['name_prefix', template(scope.named(origin.key), '-', revision, '-')],
          ['description', `${each.name} of ${origin.component}`],
          ['kms_key_id', keyArn(scope, region, 'data')],
          ['recovery_window_in_days', BASELINE.recoveryDays],
          null,
          ['tags', scope.tags(origin)],
        ],
        region,
      );
      scope.resource(
        FILE,
        VERSION,
        label,
        [
          ['secret_id', ref(`aws_secretsmanager_secret.${label}.arn`)],
          ['secret_string_wo', this.valueOf(each, read)],
          ['secret_string_wo_version', hasGeneratedPasswords(this.plan) ? ref('var.secrets_version') : 1],
        ],
        region,
      );
    }
    return composed.map((each) => this.composedArn(each));
  }

  /** Names that differ only in their case are different variables. */
  private labelOf({ name }: DerivedVariable): string {
    return `${this.caller.origin.key}__${name === name.toUpperCase() ? `env_${name.toLowerCase()}` : `variable_${name}`}`;
  }

  /** It comes from the version, so that no task starts before the secret has its value. */
  private composedArn(variable: DerivedVariable): Expression {
    return ref(`${VERSION}.${this.labelOf(variable)}.secret_id`);
  }

  private sourcesOf({ terms }: DerivedVariable): SecretSource[] {
    return terms.flatMap((term) => (typeof term === 'string' ? [] : (this.sources.get(term.variable) ?? [])));
  }

  private arnOf(secret: string): Expression {
    const generated = secretsOf({ plan: this.plan }, this.region, this.caller).find(({ name }) => name === secret);
    return generated?.arn ?? access(ref(`var.${this.caller.origin.key}_secrets`), expression(secret));
  }

  private valueFrom({ secret, field }: SecretSource): Expression {
    return field === '' ? this.arnOf(secret) : template(this.arnOf(secret), `:${field}::`);
  }

  /** Without `read`, the ARN of a secret stands for its value. */
  private valueOf({ terms }: DerivedVariable, read = (source: SecretSource): Expression => this.valueFrom(source)): Expression | string {
    const partOf = (term: VariableTerm): Expression | string => {
      if (typeof term === 'string') return term;
      const source = this.sources.get(term.variable);
      if (source) return read(source);
      const value = this.generated.find(({ name }) => name === term.variable)?.value;
      if (value === undefined) throw new Error(`${this.caller.origin.key} has no variable ${term.variable}`);
      if (!term.piece) return value;
      const known = typeof value === 'string' ? pieceOf(value, term.piece) : undefined;
      return known ?? access(call('split', ':', value), expression(term.piece === 'host' ? 0 : 1));
    };
    const parts = joined(terms.map(partOf).flatMap((part) => (typeof part !== 'string' && part.is === 'template' ? part.parts : [part])));
    return parts.length > 1 ? template(...parts) : (parts[0] ?? '');
  }
}
