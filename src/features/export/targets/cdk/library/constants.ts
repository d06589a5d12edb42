/**
 * Values that the library shares with the Terraform export. `npm run generate` replaces each name in the library with its value, so the exported
 * project does not contain this file.
 */
import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { CLOUDFRONT_PREFIX_LIST } from '../../../../../catalogue/aws-resources/closed-origins.js';
import * as grafana from '../../../../../catalogue/aws-plan/grafana-permissions.js';
import { TASK_HEALTH } from '../../../../../catalogue/aws-resources/task-lifecycle.js';
import { TMPFS_OPTIONS } from '../../../../../catalogue/aws-resources/writable-folders.js';
import { ENVIRONMENT_LENGTH } from '../../../../../catalogue/plan-parts/names.js';
import { USERS_TEMPLATE } from '../../../programs/database-users/template.js';
import { STAND_IN } from '../../../programs/stand-in/layout.js';

export { CORS as CORS_SETTINGS } from '../../../../../catalogue/aws-plan/security-defaults.js';
export { ORIGIN_TOKEN_HEADER, VIEWER_ADDRESS_FUNCTION } from '../../../../../catalogue/aws-resources/closed-origins.js';
export { MAX_ZONES } from '../../../../../catalogue/aws-resources/plan.js';
export { LOGIN_VARIABLES } from '../../../programs/application/contract.js';
export { COLLECTOR_IMAGE, LOG_ROUTER_IMAGE } from '../../../programs/application/sidecar-images.js';
export { SECRET_PATTERN } from '../../../programs/application/external-services.js';

export const ENVIRONMENT_PATTERN = `^[a-z][a-z0-9]{0,${ENVIRONMENT_LENGTH - 1}}$`;
/** From `lib/constructs`. */
export const STAND_IN_FOLDER = `/../../${STAND_IN.folder}`;
export const USERS_TEMPLATE_PATH = `/../../${USERS_TEMPLATE}`;
export const KEY_DELETION_DAYS = BASELINE.recoveryDays;
export const PASSWORD_LENGTH = BASELINE.passwordLength;

export const MONITORING_INTERVAL_SECONDS = BASELINE.monitoringInterval;
export const SEARCH_LOGS = BASELINE.searchLogs;
export const SEARCH_TLS_POLICY = BASELINE.searchTlsPolicy;
export const SPARK_IDLE_MINUTES = BASELINE.idleMinutes;
/** The CDK takes user ids as text. */
export const FILE_OWNER = String(BASELINE.fileOwner);

export const HEALTH_INTERVAL_SECONDS = TASK_HEALTH.interval;
export const HEALTH_TIMEOUT_SECONDS = TASK_HEALTH.timeout;
export const HEALTH_RETRIES = TASK_HEALTH.retries;
export const HEALTH_START_SECONDS = TASK_HEALTH.startPeriod;
export const WRITABLE_PATH = BASELINE.writablePath;
export const TMPFS_MOUNT_OPTIONS = TMPFS_OPTIONS;

export const ACCESS_LOG_FORMAT = BASELINE.requestLog;
export const CLOUDFRONT_PREFIX_LIST_NAME = CLOUDFRONT_PREFIX_LIST.name;
export const DEFAULT_ROOT_OBJECT = BASELINE.rootObject;
export const FAILOVER_STATUS_CODES = [...BASELINE.failoverCodes];
export const MAX_TTL_SECONDS = BASELINE.longestTtl;

export const WAF_LOGGED_ACTIONS = BASELINE.loggedActions;
export const WAF_MANAGED_RULES = BASELINE.managedRules;
export const WAF_REDACTED_FIELDS = BASELINE.unloggedHeaders.map((name) => ({ singleHeader: { Name: name } }));
export const WAF_SIZE_RULE_GROUP = BASELINE.sizeRule.group;
export const WAF_SIZE_RULE = BASELINE.sizeRule.name;

export const METRIC_READS = [...grafana.METRIC_READS];
export const BOARD_READS = [...grafana.BOARD_READS];

const [actualCost, forecastCost] = BASELINE.budget;
export const BUDGET_ACTUAL_PERCENT = actualCost.percent;
export const BUDGET_FORECAST_PERCENT = forecastCost.percent;
