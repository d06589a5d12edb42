import { expect, test } from 'vitest';
import { cloudNames } from '../../.config/scripts/test/cloud-names.js';

test.each([
  ["engine === 'sqs'", 'sqs'],
  ['isOnAws(component)', 'Aws'],
  ['const MAX_S3_KEYS = 1', 'S3'],
  ['found(`${name} runs on Fargate`)', 'Fargate'],
  ["name === 'ap-southeast-2'", 'ap-south'],
  ["name.startsWith('eu-')", 'eu-'],
  ["rule({ doc: 'Use db.r6g.2xlarge.' })", 'r6g.2xlarge'],
  ["priceOf('nat.gb')", 'nat.gb'],
])('the law finds a name of AWS in %s', (code, name) => {
  expect(cloudNames('a.ts', `\n${code};`)).toEqual([`a.ts:2: ${name}`]);
});

test.each([
  '/** Measured on EC2 in us-east-1. */ const time = 1',
  "rule({ standard: 'AWS Well-Architected REL05-BP05' })",
  "const source = { text: 'AWS Regions', url: 'https://aws.amazon.com/' }",
  "draws(records, 'previous-west')",
])('the law accepts %s', (code) => {
  expect(cloudNames('a.ts', code)).toEqual([]);
});
