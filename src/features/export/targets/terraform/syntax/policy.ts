import { call, list, object, type Expression, type Given } from './hcl.js';

interface StatementParts {
  readonly sid?: string;
  readonly principal?: Given;
  readonly condition?: Given;
}

/** An IAM policy statement that allows actions. */
export function statement(actions: readonly string[], resources: Given, { sid, principal, condition }: StatementParts = {}): Expression {
  const entries: [string, Given | undefined][] = [
    ['Sid', sid],
    ['Effect', 'Allow'],
    ['Principal', principal],
    ['Action', list(actions)],
    ['Resource', resources],
    ['Condition', condition],
  ];
  return object(entries.flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const])));
}

/** A statement that denies unencrypted connections. */
export function encryptedOnly(action: string, resources: Given): Expression {
  return object([
    ['Sid', 'EncryptedTransportOnly'],
    ['Effect', 'Deny'],
    ['Principal', '*'],
    ['Action', action],
    ['Resource', resources],
    ['Condition', object([['Bool', object([['aws:SecureTransport', 'false']])]])],
  ]);
}

/** A policy as inline JSON. */
export function policy(statements: readonly Expression[]): Expression {
  return call(
    'jsonencode',
    object([
      ['Version', '2012-10-17'],
      ['Statement', list(statements)],
    ]),
  );
}

/** A trust policy for one AWS service, or for several. */
export function assumedBy(service: string | readonly string[]): Expression {
  return policy([
    object([
      ['Effect', 'Allow'],
      ['Action', 'sts:AssumeRole'],
      ['Principal', object([['Service', service]])],
    ]),
  ]);
}
