import { DynamoDB, type AttributeValue } from '@aws-sdk/client-dynamodb';
import type { Open } from '../client.js';
import { optionsOf } from './aws.js';

export const open: Open = (link, settings) => {
  const dynamodb = new DynamoDB(optionsOf(link, settings));
  const TableName = settings.need('TABLE');
  const { tableKeys = [] } = link;
  const keyOf = (key: string): Record<string, AttributeValue> => {
    const values = { S: { S: key }, B: { B: Buffer.from(key) }, N: { N: '0' } };
    return Object.fromEntries(tableKeys.map(({ name, type }) => [name, values[type]]));
  };
  return {
    connect: () => ({
      read: (key) => dynamodb.getItem({ TableName, Key: keyOf(key) }),
      write: (keys, value) =>
        Promise.all(keys.map((key) => dynamodb.putItem({ TableName, Item: { stand_in: { S: value }, ...keyOf(key) } }))),
      delete: (key) => dynamodb.deleteItem({ TableName, Key: keyOf(key) }),
    }),
  };
};
