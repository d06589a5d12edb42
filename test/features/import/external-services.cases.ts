import { describe, expect, test } from 'vitest';
import { imported } from './imported.js';

const compose = (environment: Readonly<Record<string, string>>) =>
  imported({ 'compose.yaml': { services: { api: { build: '.', environment } } } });
const externalIn = ({ kinds }: { readonly kinds: Readonly<Record<string, string>> }): string[] =>
  Object.keys(kinds).filter((name) => kinds[name] === 'external_service');

describe('services of other companies', () => {
  test.each([
    ['PAYMENTS_URL', 'https://me:hunter2@api.stripe.com/v1?key=hunter2', 'stripe', 'https://api.stripe.com'],
    ['TAX_API_BASE', 'https://eu.taxes.co.uk:8443/v2', 'taxes', 'https://eu.taxes.co.uk:8443'],
    ['CHAT_WEBHOOK_URL', 'https://hooks.chatter.io/services/hunter2', 'chatter', 'https://hooks.chatter.io'],
    ['SMTP_HOST', 'smtp.postbox.net', 'postbox', 'smtp://smtp.postbox.net'],
  ])('%s=%s is a call', async (key, value, name, url) => {
    const { calls, text, notes } = await compose({ [key]: value });
    expect(calls).toEqual([`api -> ${name}`]);
    expect(text).toContain(`external_service ${name} { url: "${url}" }`);
    expect(notes).toContain(`Which \`availability\`, \`rate_limit\` and \`price\` has ${name}?`);
  });

  test.each([
    ['APP_BASE_URL', 'https://shop.example.com'],
    ['API_URL', 'https://api.shop.com'],
    ['TERMS_URL', 'https://legal.example.com/terms'],
    ['OAUTH_CALLBACK_URL', 'https://shop.example.com/back'],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'https://otlp.vendor.io'],
    ['QUEUE_URL', 'https://sqs.eu-west-1.amazonaws.com/1/jobs'],
    ['ORDERS_URL', 'http://orders.shop'],
    ['STRIPE_WEBHOOK_SECRET', 'hunter2'],
  ])('%s=%s is none', async (key, value) => {
    expect(externalIn(await compose({ [key]: value }))).toEqual([]);
  });

  test('the key and the address of a well-known provider are one service', async () => {
    const result = await compose({ OPENAI_API_KEY: 'hunter2', STRIPE_SECRET_KEY: 'hunter2', STRIPE_URL: 'https://api.stripe.com' });
    expect(externalIn(result)).toEqual(['stripe', 'openai']);
    expect(result.calls).toEqual(['api -> openai', 'api -> stripe']);
  });

  test('an ExternalName is one, and an address in a Secret is not shown', async () => {
    const env = [
      { name: 'URL', value: 'https://geo/v1' },
      { name: 'BANK_URL', valueFrom: { secretKeyRef: { name: 'bank', key: 'url' } } },
    ];
    const objects = [
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'api' },
        spec: { template: { spec: { containers: [{ image: 'api', env }] } } },
      },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'geo' },
        spec: { type: 'ExternalName', externalName: 'api.maps.example.com' },
      },
      { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'bank' }, stringData: { url: 'https://hunter2.bank.com' } },
    ];
    const result = await imported({ 'all.json': { apiVersion: 'v1', kind: 'List', items: objects } });
    expect(externalIn(result)).toEqual(['geo']);
    expect(result.text).toContain('url: "https://api.maps.example.com"');
  });

  test('a function of Terraform calls one', async () => {
    const result = await imported({
      'main.tf': `resource "aws_lambda_function" "pay" {
  environment {
    variables = { PSP_URL = "https://api.adyen.com", TWILIO_AUTH_TOKEN = "hunter2" }
  }
}`,
    });
    expect(result.calls).toEqual(['pay -> adyen', 'pay -> twilio']);
  });

  test('an external system of Structurizr is one', async () => {
    const softwareSystems = [
      { id: '1', name: 'Shop', relationships: [{ sourceId: '1', destinationId: '2' }] },
      { id: '2', name: 'Bank', tags: 'Element,Software System,External' },
    ];
    expect(externalIn(await imported({ 'workspace.json': { model: { softwareSystems } } }))).toEqual(['bank']);
  });

  test('a public host in a service graph is one', async () => {
    const result = await imported({ 'metrics.txt': 'traces_service_graph_request_total{client="shop",server="api.stripe.com"} 10\n' });
    expect(externalIn(result)).toEqual(['api_stripe_com']);
  });
});
