// Reads the steps of the tutorial or of a guide, for their tests and pictures.
import { readFileSync } from 'node:fs';

/** A command of the page with its printed output, and the design after all edits above it. */
export interface TutorialStep {
  readonly section: number;
  readonly design: string;
  readonly command: string;
  readonly output: string;
}

/** `file` is a path below docs/. */
export function tutorialSteps(file = 'start/tutorial.md'): TutorialStep[] {
  const page = readFileSync(new URL(`../../../docs/${file}`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');
  const steps: TutorialStep[] = [];
  let section = 0;
  let design = '';
  for (const [, number, language, block = ''] of page.matchAll(/^## (\d+)\.|^```(\w+)\n([\s\S]*?)^```$/gm)) {
    if (number !== undefined) section = Number(number);
    else if (language === 'arch') design = block;
    else if (language === 'diff') design = applyDiff(design, block);
    else
      for (const [, command = '', output = ''] of block.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm))
        steps.push({ section, design, command, output });
  }
  return steps;
}

/** Replaces the removed lines by the added ones. A diff that removes none appends. */
function applyDiff(design: string, diff: string): string {
  const lines = (sign: string): string => diff.replaceAll(/^(.)(.*\n)/gm, (_, first: string, rest: string) => (first === sign ? rest : ''));
  if (!design.includes(lines('-'))) throw new Error(`The design of the page lacks the lines that this diff removes:\n${diff}`);
  return lines('-') === '' ? design + lines('+') : design.replace(lines('-'), () => lines('+'));
}
