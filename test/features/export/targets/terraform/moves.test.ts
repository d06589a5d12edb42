import { expect, test } from 'vitest';
import type { Exported } from '../../../../../src/features/export/index.js';
import { designWith, SPECIMENS } from '../../../../support/engines.js';
import { exportOver } from '../../earlier-export.js';

const STORES = SPECIMENS.filter(({ kind }) => ['data_store', 'cache', 'message_queue'].some((name) => kind.lineage.includes(name)));
const ALONE = designWith(new Map(STORES.map((each, index) => [`s${index}`, each])));
const SAVED = ALONE.replace(/^key_value_store .*(?= \})/gm, '$&  backup: on').replace(/^cache .*redis/gm, '$&  persistence: on');
const COPIED = `${ALONE}region far "eu-west-1"  disaster_recovery plan { primary: home  secondary: far  strategy: warm_standby }`;

/** Terraform rejects two moves with one source or with one destination. */
function ambiguousMoves({ files }: Exported): string[] {
  const root = files.flatMap(({ path, text }) => (/^[^/]+\.tf$/.test(path) ? text : [])).join('');
  const moves = [...root.matchAll(/^moved \{\n +from = (.+)\n +to += (.+)/gm)];
  expect(moves).toHaveLength(root.match(/^moved /gm)?.length ?? 0);
  return [1, 2].flatMap((end) => moves.map((move) => move[end]!).filter((address, index, all) => all.indexOf(address) < index));
}

test.each([
  ['loses', [COPIED, SAVED, ALONE]],
  ['gains', [ALONE, SAVED, COPIED]],
] as const)('no move is ambiguous while every store %s snapshots and a copy', async (_, texts) => {
  let last: Exported | null = null;
  for (const text of texts) {
    last = await exportOver(last, text, 'terraform');
    expect(ambiguousMoves(last)).toEqual([]);
  }
  expect(last!.files.find(({ path }) => path === 'moved.tf')?.text).toContain('aws_elasticache_replication_group.member[0]');
});
