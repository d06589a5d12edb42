/** Names and folders of the export of an environment. */
import { hash, kebab, shorten, slug } from '../../../catalogue/plan-parts/names.js';
import { withVariant, type Architecture } from '../../../model/index.js';
import { plain } from './markdown.js';

/** The name of a deployment, such as a namespace: `shop` or `shop-staging`. It is a DNS label. */
export function deploymentName({ name, environment }: Architecture): string {
  const design = kebab(shorten(slug(name), 40));
  if (environment === undefined) return design;
  // Names that differ only in case or in other letters have the same slug.
  const own = slug(environment) === environment ? environment : `${slug(environment)}_${hash(environment).slice(-4)}`;
  return `${design}-${kebab(shorten(own, 22))}`;
}

/** The title of a design with its variant, as Markdown. */
export function readmeTitle(architecture: Architecture): string {
  return plain(withVariant(architecture.title, architecture));
}
