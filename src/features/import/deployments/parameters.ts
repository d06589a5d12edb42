import { at, isFields, mapFields, stringsIn, text } from '../data.js';
import type { Source } from '../input/sources.js';
import type { Notes } from '../system.js';
import { PRODUCTION, STAGE_VARIABLE, stageOfName, stagesIn, stemOf } from './stages.js';

/** A template of CloudFormation whose parameter for the environment is production, if it allows, maps or compares that value. */
export function forProduction(source: Source, notes: Notes): Source {
  const { path, value } = source;
  if (!isFields(value) || (stagesIn([])(path) ?? PRODUCTION) !== PRODUCTION) return source;
  const Parameters = mapFields(value.Parameters, (parameter, name) => {
    if (!STAGE_VARIABLE.test(name) || !isFields(parameter) || text(parameter, 'Type') !== 'String') return parameter;
    const words = stringsIn(at(parameter, 'AllowedValues') ?? JSON.stringify([value.Conditions, value.Mappings]).match(/\w+/g));
    const Default = words.find((word) => stemOf(word) === '' && stageOfName(word) === PRODUCTION);
    if (Default === undefined || stageOfName(text(parameter, 'Default')) === PRODUCTION) return parameter;
    notes.read.add(`${path}: with \`${Default}\` as the parameter ${name}`);
    return { ...parameter, Default };
  });
  return { ...source, value: { ...value, Parameters } };
}
