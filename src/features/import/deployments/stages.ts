import { unique } from '../data.js';

export const PRODUCTION = 'production';

/** The names of environments, by the words that paths and resources use for them. */
const STAGES = new Map(
  Object.entries({
    [PRODUCTION]: 'prod prd production',
    staging: 'staging stage stg',
    preproduction: 'preprod preproduction',
    nonproduction: 'nonprod nonproduction',
    uat: 'uat',
    qa: 'qa',
    sandbox: 'sandbox',
    development: 'dev devel develop development',
    local: 'local',
    test: 'test tests testing e2e ci debug',
  }).flatMap(([stage, words]) => words.split(' ').map((word) => [word, stage] as const)),
);
/** Words that name an environment wherever they appear. The others are also parts of names, as in `local-storage`. */
const CERTAIN = /^(?:(?:pre|non)?prod(?:uction)?|staging|development)$/;
const FILLER = /^(?:docker|compose|stack|env|envs|environment|ya?ml|json|tfvars|template|values|override|terraform|k8s|[a-z]{2}|\d+)$/;
/** Folders whose deployments show or support the system, and are not the system. */
const ASIDE =
  /(?:^|\/)(?:[\w-]*examples?|samples?(?:-[\w-]+)?|demos?|docs?|extras?|contrib|hack|tutorials?|trainings?|workshops?|exercises?|benchmarks?|deprecated|archive)(?:\/|$)/i;

function wordsOf(name: string): string[] {
  return (
    name
      .replace(/([a-z])([A-Z])/g, '$1-$2')
      .toLowerCase()
      .replace(/\b(pre|non)[-_](?=prod)/g, '$1')
      .match(/[\p{L}\d]+/gu) ?? []
  );
}

/** A name without its environment and its punctuation: `orders-prod` and `dev_orders` are equal. */
export function stemOf(name: string): string {
  return wordsOf(name)
    .filter((word) => !STAGES.has(word))
    .join('');
}

/** The environment in a name or a value, such as `shop-prod`. */
export function stageOfName(name: string): string | undefined {
  return wordsOf(name)
    .flatMap((word) => STAGES.get(word) ?? [])
    .at(-1);
}

/** The name of a variable or a parameter that selects the environment. */
export const STAGE_VARIABLE = /^(?:app_?|deploy(?:ment)?_?)?(?:env|environment|stage)(?:_?(?:name|type))?$/i;

export function isAside(path: string): boolean {
  return ASIDE.test(path);
}

/** Finds the environment that a path names. `all` has the paths of the repository, because `app-dev` needs a sibling such as `app-prod`. */
export function stagesIn(all: readonly string[]): (path: string) => string | undefined {
  const siblings = Map.groupBy(unique(all.flatMap((path) => path.split('/'))), stemOf);
  return (path) =>
    path
      // A pipeline also keeps the files that it deploys.
      .replace(/\bci\/(?=terraform|k8s|kube|helm|deploy|infra|cloudformation)/, '')
      .split('/')
      .flatMap((segment) => {
        const words = wordsOf(segment);
        const isStage = words.every((word) => STAGES.has(word) || FILLER.test(word)) || (siblings.get(stemOf(segment))?.length ?? 0) > 1;
        return words.flatMap((word) => (isStage || CERTAIN.test(word) ? (STAGES.get(word) ?? []) : []));
      })
      .at(-1);
}
