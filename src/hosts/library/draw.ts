import { draw, NoDeployment, type DrawOptions } from '../../api/draw/diagram.js';
import { drawSequence } from '../../api/draw/sequence.js';
import { UnknownName } from '../../api/names.js';
import { Refusal } from '../../api/refusal.js';
import { isSequenceFormat, SEQUENCE_FORMATS } from '../../features/diagram/index.js';
import type { Architecture } from '../../model/index.js';
import { codeList, didYouMean } from './arguments.js';

/** The result of `draw`. */
export async function pictureText(architecture: Architecture, options: DrawOptions & { readonly sequence?: boolean }): Promise<string> {
  const { level, system, sequence, flow } = options;
  if ([level, system, sequence ? flow : undefined].filter((each) => each !== undefined).length > 1)
    throw new TypeError('`draw` takes only one of the options `level`, `system` and `sequence`.');
  try {
    if (sequence) return sequenceText(architecture, options);
    // The layout engine is larger than everything else together.
    const { elkInProcess } = await import('../../features/diagram/layout/elk-in-process.js');
    return (await draw(architecture, options, elkInProcess())).text();
  } catch (error) {
    throw error instanceof Refusal ? new RangeError(refusalText(error, architecture.name)) : error;
  }
}

function sequenceText(architecture: Architecture, { flow, view, format = 'svg', ...options }: DrawOptions): string {
  if (flow === undefined || view !== undefined) throw new TypeError('The option `sequence` of `draw` needs `flow`, and takes no `view`.');
  if (!isSequenceFormat(format))
    throw new RangeError(`The formats of a sequence are ${codeList(Object.keys(SEQUENCE_FORMATS))}, not \`${format}\`.`);
  return drawSequence(architecture, { ...options, flow, format }).text();
}

function refusalText(refusal: Refusal, design: string): string {
  if (refusal instanceof NoDeployment) return `${design} has no components in a region, which the level \`deployment\` needs`;
  if (refusal instanceof UnknownName)
    return `${design} has no ${refusal.noun} ${refusal.written}${didYouMean(refusal.written, refusal.known)}`;
  return refusal.message;
}
