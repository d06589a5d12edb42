import { Workbench } from './workbench.js';

let started: Promise<Workbench> | undefined;

/** The window of all parts of `pass.ui.ts`. */
export function sharedWindow(): Promise<Workbench> {
  return (started ??= Workbench.start('first.arch'));
}
