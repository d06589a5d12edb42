import type { Format } from '../format.js';
import { TABLE } from './table.js';

/** A file has the first format that detects it. */
export const FORMATS: readonly Format[] = [TABLE];
