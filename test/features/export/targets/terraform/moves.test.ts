import { expect, test } from 'vitest';
import { exportOver } from '../../../../compatibility/upgrades/folders.js';
import { designWith, SPECIMENS } from '../../../../support/engines.js';
import { design } from '../../design.js';

const STORES = SPECIMENS.filter(({ kind }) => ['data_store', 'cache', 'message_queue'].some((name) => kind.lineage.includes(name)));
const ALONE = designWith(new Map(STORES.map((each, index) => [`s${index}`, each])));
const SAVED = ALONE.replace(/^key_value_store .*(?= \})/gm, '$&  backup: on').replace(/^cache .*redis/gm, '$&  persistence: on');
const COPIED = `${ALONE}region far "eu-west-1"  disaster_recovery plan { primary: home  secondary: far  strategy: warm_standby }`;

/** Terraform rejects two moves with one source or with one destination. */
function ambiguousMoves(files: ReadonlyMap<string, string>): string[] {
  const root = [...files].flatMap(([path, text]) => (/^[^/]+\.tf$/.test(path) ? text : [])).join('');
  const moves = [...root.matchAll(/^moved \{\n +from = (.+)\n +to += (.+)/gm)];
  expect(moves).toHaveLength(root.match(/^moved /gm)?.length ?? 0);
  return [1, 2].flatMap((end) => moves.map((move) => move[end]!).filter((address, index, all) => all.indexOf(address) < index));
}

test.each([
  ['terraform', 'loses', [COPIED, SAVED, ALONE]],
  ['terraform', 'gains', [ALONE, SAVED, COPIED]],
  ['modules', 'gains', [ALONE, SAVED, COPIED]],
] as const)('no move is ambiguous in the folder `%s` while every store %s snapshots and a copy', async (name, _, texts) => {
  const files = new Map<string, string>();
  for (const text of texts) {
    await exportOver(files, await design(text), name);
    expect(ambiguousMoves(files)).toEqual([]);
  }
  expect(files.get('moved.tf')).toContain('aws_elasticache_replication_group.member[0]');
});
