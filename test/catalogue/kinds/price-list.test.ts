import { expect, test } from 'vitest';
import { readPrices, updatedList } from '../../../.config/scripts/prices/update.js';
import { priceTable } from '../../../src/catalogue/aws-resources/price-table.js';
import { PRICES } from '../../../src/catalogue/aws-resources/prices.js';
import { oldPriceNotes } from '../../../src/features/report/cost.js';
import { solved } from './design.js';

function file(prices: Record<string, string>, date = '2040-01-02', currencyCode = 'USD'): string {
  const rates = Object.fromEntries(Object.entries(prices).map(([name, price]) => [name, { price }]));
  const regions = { 'EU (Ireland)': { Secret: { price: '9' } }, 'US East (N. Virginia)': rates };
  return JSON.stringify({ manifest: { hawkFilePublicationDate: `${date}T10:00:00Z`, currencyCode }, regions });
}

const updated = (name: string, text: string): typeof PRICES => priceTable(updatedList(PRICES, readPrices(name, text)));

test('an update takes price, unit and date from the file, and keeps all other prices', () => {
  const list = updated(
    'queueservice.json',
    file({ 'Standard per Requests': '0.0000007', 'FIFO first-in first-out per Requests': '0.0000009' }),
  );
  expect(list.get('sqs.request')).toMatchObject({ usd: 0.7, per: 'million requests', date: '2040-01-02' });
  for (const [sku, price] of PRICES) if (!sku.startsWith('sqs.')) expect(list.get(sku)).toEqual(price);
});

test('an older file changes nothing', () => {
  expect(updated('secretsmanager.json', file({ Secret: '1' }, '2020-01-01'))).toEqual(PRICES);
});

test('a new family is listed with the sizes that are not in proportion', () => {
  const list = updated(
    'msk.json',
    file({ 'RunVolume GP2': '1', 'RunBroker m9z.large': '1', 'RunBroker m9z.xlarge': '2', 'RunBroker m9z.2xlarge': '3' }),
  );
  expect([...list.keys()].filter((sku) => sku.includes('m9z'))).toEqual(['msk.kafka.m9z.2xlarge', 'msk.kafka.m9z.large']);
});

test.each([
  ['is not a price file', file({ Secret: '1' }).slice(0, -5)],
  ['in US dollars', file({ Secret: '1' }, '2040-01-02', 'CNY')],
  ["has no meter 'Secret'", file({ Renamed: '1' })],
  ["has the price 'N/A'", file({ Secret: 'N/A' })],
])('a bad file is refused: %s', (message, text) => {
  expect(() => readPrices('secretsmanager.json', text)).toThrow(message);
});

test('prices are reported as old after two years, and written ones never', async () => {
  const date = PRICES.get('fargate.vcpu')?.date ?? '';
  const after = (days: number): Date => new Date(Date.parse(date) + days * 86_400_000);
  const results = await solved('app_server a');
  expect(oldPriceNotes(results, after(729))).toEqual([]);
  expect(oldPriceNotes(results, after(732)).join()).toMatch(new RegExp(`^100% of the bill .* ${date}`));
  const written = await solved('region r "us-east-1" { prices: { "fargate.vcpu": 1, "fargate.gb": 1 } } app_server a { in: r }');
  expect(oldPriceNotes(written, after(9999))).toEqual([]);
});
