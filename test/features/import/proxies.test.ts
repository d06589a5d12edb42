import { expect, test } from 'vitest';
import { readProxy } from '../../../src/features/import/containers/proxies.js';
import { newComponent, type Component } from '../../../src/features/import/system.js';

function propertiesOf(text: string): Component['properties'] {
  const proxy = newComponent('proxy', 'load_balancer', 'proxy');
  const lines = text.split('\n').map((line) => line.split(' '));
  readProxy(
    proxy,
    lines.map(([key = '', ...words]) => ({ key, value: words.join(' ') })),
  );
  return proxy.properties;
}

test.each([
  ['server a api:80 check', '{ interval: 2s, failures: 3 }'],
  ['server a api:80 check inter 1m fall 10', '{ interval: 1m, failures: 10 }'],
  ['server a api:80 check fastinter 1s inter 500 rise 12', '{ interval: 500ms, failures: 3, successes: 12 }'],
  ['server a api:80 check inter 250000us', '{ interval: 250ms, failures: 3 }'],
  ['health_uri /up\nhealth_fails 10', '{ interval: 30s, failures: 10, protocol: http }'],
])('%j states a health check', (text, value) => {
  expect(propertiesOf(text).get('health_check')).toEqual({ value });
});

test.each([
  ['server a api:80 check fall 30', '{ interval: 2s, failures: 10 }'],
  ['server a api:80 check inter 5s\nserver b api:81 check inter 1h', '{ interval: 5s, failures: 3 }'],
])('the health check of %j is assumed', (text, value) => {
  expect(propertiesOf(text).get('health_check')).toMatchObject({ value, isAssumed: true });
});

test.each([
  ['$server_name zone=a:1m rate=30r/s', '30/s'],
  ['$binary_remote_addr zone=a:1m rate=30r/m', '30/min per client'],
])('the rate limit of nginx keeps its unit and its key: %s', (zone, value) => {
  expect(propertiesOf(`limit_req_zone ${zone}\nlimit_req zone=a`).get('rate_limit')).toEqual({ value });
});
