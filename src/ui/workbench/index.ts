export { connectTo, type Port } from './connect.js';
export type { PageEditor } from './editor.js';
export type { PanelAsset } from './policy.js';
export { mountWorkbench, type Workbench } from './workbench.js';
export type { WorkbenchOptions } from './panels.js';
