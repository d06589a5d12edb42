import { example, EXAMPLE_TEMPLATES, type Template } from '../../../platform/files/templates.js';
import { FIRST_DESIGN } from './first-design.js';

export const FIRST: Template = { name: 'first', title: 'a web site whose comments lead through the first steps', text: FIRST_DESIGN };
/** The extension has no folder of examples, so it offers more of them than the command line. */
export const TEMPLATES: readonly Template[] = [
  FIRST,
  example('shop', 'an online shop with a cache, a database failover and a zone outage'),
  example('messaging', 'a queue with two consumer groups and their lag'),
  example('recovery', 'a warm standby and the loss of a region'),
  example('web_application', 'sixty components in two regions'),
  ...EXAMPLE_TEMPLATES,
];
