#!/usr/bin/env node
// Compares the values of random expressions with those of `terraform console`. Usage: import-terraform.mjs [SEED]
import assert from 'node:assert';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { bundled } from './bundle.mjs';
import { args, sized } from './size.mjs';

const { randomExpression, seeded, valueOf } = await bundled("export * from './test/features/import/specifications/expressions.ts';");
const pick = seeded(Number(args[0] ?? 1));
const expressions = [...new Set(Array.from({ length: sized(4000, 10) }, () => randomExpression(pick)))];
const tried = (expression) => `try([${expression}], "error")`;

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-import-'));
try {
  fs.writeFileSync(path.join(folder, 'main.tf'), `locals {\n all = [\n${expressions.map(tried).join(',\n')}\n]\n}\n`);
  const printed = execFileSync('terraform', ['console', '-no-color'], {
    cwd: folder,
    input: '[for each in local.all : base64encode(jsonencode(each))]',
    encoding: 'utf8',
    env: { ...process.env, CHECKPOINT_DISABLE: '1' },
  });
  const lines = [...printed.matchAll(/^ {2}(?:"(.*)"|\(known after apply\)),$/gm)];
  assert.equal(lines.length, expressions.length);
  const theirs = lines.map(([, line]) => line && JSON.parse(Buffer.from(line, 'base64').toString()));
  const counts = { equal: 0, reported: 0, different: 0, unknownInTerraform: 0 };
  for (const [index, expression] of expressions.entries()) {
    if (theirs[index] === undefined) {
      counts.unknownInTerraform++;
      continue;
    }
    const ours = JSON.stringify(valueOf(tried(expression)));
    const outcome = isDeepStrictEqual(JSON.parse(ours), JSON.parse(JSON.stringify(theirs[index])))
      ? 'equal'
      : ours.includes('⟦')
        ? 'reported'
        : 'different';
    counts[outcome]++;
    if (outcome === 'different') console.log(`${JSON.stringify(expression)}: ${ours}, in Terraform ${JSON.stringify(theirs[index])}`);
  }
  const errors = theirs.filter((each) => each === 'error').length;
  console.log(`${expressions.length} expressions, of which ${errors} are errors: ${JSON.stringify(counts)}`);
  process.exitCode = counts.different > 0 ? 1 : 0;
} finally {
  fs.rmSync(folder, { recursive: true });
}
