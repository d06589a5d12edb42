import { NotSimulated } from '../../api/refusal.js';
import { explainInSteps, type ExplanationSettings } from '../../analysis/explain/index.js';
import { withLines, type PublicExplanation } from '../../analysis/explain/lines.js';
import type { Host } from './host.js';
import type { SolvedDesign } from './load.js';
import { interruptible } from './long-run.js';
import type { Terminal } from './output/terminal.js';

/** Explains a design with a progress bar. Ctrl-C or a failed simulation ends the command. */
export function explained(
  { architecture, label }: Pick<SolvedDesign, 'architecture' | 'label'>,
  settings: ExplanationSettings,
  host: Host,
  terminal: Terminal,
): Promise<PublicExplanation> {
  const name = settings.scenario ?? architecture.name;
  return interruptible(host, terminal, async ({ pause }) => {
    const steps = explainInSteps(architecture, settings);
    let step = steps.next();
    for (; !step.done; step = steps.next()) {
      terminal.progress(`tracing ${name}`, step.value);
      await pause();
    }
    if (step.value.error !== undefined) throw new NotSimulated(name, step.value.error);
    return withLines(step.value, architecture, label);
  });
}
