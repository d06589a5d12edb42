import { text, type Fields } from '../data.js';

/** The main resource of an unknown module, if its inputs are those of only one type. */
export function typeOfInputs(inputs: Fields, source: string): string | undefined {
  const has = (...keys: string[]): boolean => keys.every((key) => Object.hasOwn(inputs, key));
  if (text(inputs, 'instance_class').startsWith('db.') && has('allocated_storage')) return 'aws_db_instance';
  if (has('handler', 'runtime')) return 'aws_lambda_function';
  // The nodes of a cluster have the same inputs.
  return has('instance_type', 'min_size', 'max_size') && !/eks|ecs|k8s|kube|node|nomad/i.test(source) ? 'aws_autoscaling_group' : undefined;
}
