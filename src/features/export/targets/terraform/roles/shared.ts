import { cdnReadersOf } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { BUDGET_SEVERITY, type RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { listSeverities } from '../resources/alarms.js';
import { budgetIn } from '../resources/budget.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { ref } from '../syntax/hcl.js';
import { hasGeneratedPasswords, hasMailedAlarms, hasMaintenanceWindows } from '../variables/index.js';

/** The keys, alarm topics and settings that all modules of a region get as their `context`. */
export function callShared(root: Root, region: RegionPlan): void {
  const { plan } = root;
  const shared = new Call(root, 'shared', region);
  const hasBudget = budgetIn(root, region) !== null;
  const severities = listSeverities(root, region);
  const keyUsers = {
    Alarms: region.alarms.length > 0,
    Budgets: hasBudget,
    Topics: region.managed.some(({ is }) => is === 'topic'),
    Cdn: cdnReadersOf(plan, region).size > 0,
  };
  shared.guard('aws_kms_key.data[0]');
  shared.guard('aws_kms_key.logs[0]');
  shared.pass({
    prefix: ref('local.name'),
    qualifier: region.key === plan.home ? '' : kebab(region.key),
    region: region.code,
    existing_key: ref(`var.${root.label(region, 'kms_key')}`),
    key_users: Object.entries(keyUsers).flatMap(([name, usesKey]) => (usesKey ? name : [])),
    severities: (['page', 'ticket', 'info'] as const).filter((severity) => severities.includes(severity)),
    budget_severity: hasBudget ? BUDGET_SEVERITY : undefined,
    alert_email: hasMailedAlarms(plan) ? ref('var.alert_email') : undefined,
    deletion_protection: ref('var.deletion_protection'),
    secrets_version: hasGeneratedPasswords(plan) ? ref('var.secrets_version') : undefined,
    apply_immediately: hasMaintenanceWindows(plan) ? root.option('apply_immediately') : undefined,
    log_retention_days: root.option('log_retention_days'),
    permissions_boundary: ref('var.permissions_boundary'),
  });
}
