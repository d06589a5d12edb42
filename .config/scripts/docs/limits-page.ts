// The page of the manual that lists the record of each limit.
import { FIREWALL_BODY_SIZE, TOPIC_MESSAGE_SIZE } from '../../../src/catalogue/aws-resources/export-limits.js';
import { amountText } from '../../../src/catalogue/contracts/capacity/calculation-text.js';
import type { LimitRecord, LimitScope, MeasureFacts } from '../../../src/catalogue/contracts/limits/limit-record.js';
import type { RuleSource } from '../../../src/catalogue/contracts/rule-sources.js';
import { allLimitRecords } from '../../../src/catalogue/kinds/limit-resources.js';
import { RESOURCE_QUOTAS } from '../../../src/catalogue/aws-plan/resource-quotas.js';

type AnyRecord = LimitRecord<MeasureFacts>;

const SCOPES: Readonly<Record<LimitScope, string>> = {
  call: 'call',
  record: 'record',
  partition: 'partition',
  prefix: 'prefix',
  node: 'node',
  replica: 'replica',
  component: 'component',
  region: 'account and region',
};

export function limitsPage(note: string): string {
  return [
    note,
    '# Limits of products',
    '',
    'A limit applies when the design states its product: by an `engine`, or for a service of AWS by a `region`. The sizes and counts of a default engine apply too. A written override applies to any product. An excess of a guessed limit asks for the override, and fails no expectation.',
    '',
    '## Limits in a design',
    '',
    ...table(allLimitRecords()),
    '## Limits in an export to AWS',
    '',
    'An export warns when its resources exceed one of these.',
    '',
    ...table([...RESOURCE_QUOTAS, TOPIC_MESSAGE_SIZE, FIREWALL_BODY_SIZE]),
  ].join('\n');
}

function table(records: readonly AnyRecord[]): string[] {
  const rows = records
    .toSorted((a, b) => a.product.localeCompare(b.product, 'en'))
    .map((each) => {
      const product = each.product.replace(/^a /, 'A ');
      return `| ${[product, each.label, valueText(each), SCOPES[each.scope], overrideText(each), linked(each.source)].map(cell).join(' | ')} |`;
    });
  return ['| Product | Limit | Value | For each | Override | Source |', '| --- | --- | --- | --- | --- | --- |', ...new Set(rows), ''];
}

/** The limit as a fact in the section of an engine. */
export function limitSentence(record: AnyRecord): string {
  const override = record.override ? ` (${overrideText(record)})` : '';
  return `Limit on ${record.label} for each ${SCOPES[record.scope]}: ${valueText(record)}${override}.`;
}

function valueText({ formula, measure, isGuess }: AnyRecord): string {
  return (typeof formula === 'number' ? exactText(formula, measure) : formula.text) + (isGuess ? ', a guess' : '');
}

/** A size in the largest binary unit that divides it. */
function exactText(value: number, { unit }: MeasureFacts): string {
  if (unit === '1/s') return `${value.toLocaleString('en')}/s`;
  if (unit !== 'B' && unit !== 'B/s') return amountText(value, unit);
  const power = [4, 3, 2, 1, 0].find((each) => value >= 1024 ** each && (2 * value) % 1024 ** each === 0) ?? 0;
  return `${(value / 1024 ** power).toLocaleString('en')} ${['', 'Ki', 'Mi', 'Gi', 'Ti'][power] ?? ''}${unit}`;
}

function overrideText({ override, isRaisedOnRequest, formula, measure }: AnyRecord): string {
  if (!override || override.most === formula) return isRaisedOnRequest ? 'Raised on request' : 'None';
  const most = override.most === undefined ? '' : `, up to ${exactText(override.most, measure)}`;
  return `\`${override.property}\`${override.on === 'region' ? ' of the region' : ''}${most}`;
}

/** The link of a source, from a page in a folder of the manual. */
export function linked({ text, url }: RuleSource): string {
  if (url === undefined) return text;
  return `[${text}](${/^https?:/.test(url) ? url : `../${url}`})`;
}

export function cell(text: string): string {
  return text.replaceAll('|', '\\|');
}
