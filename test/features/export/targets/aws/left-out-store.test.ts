import { expect, test } from 'vitest';
import { open } from '../../../../../src/api/open.js';
import { listPropertyRemarks } from '../../../../../src/catalogue/plan/property-support.js';

test('a store that AWS does not offer has one note, and none about the properties of DynamoDB', async () => {
  const text = 'key_value_store zk { engine: zookeeper  replicas: 3  instance: "t3.small" }';
  const { architecture } = await open({ uri: 'file:///main.arch', text });
  expect(architecture?.components.flatMap((each) => listPropertyRemarks(architecture, each, 'aws').map(({ message }) => message))).toEqual([
    expect.stringContaining('AWS has no managed `zookeeper`'),
  ]);
});
