// Tables of the ziggurat (see random.ts), by layer. `random.ts` fills them once. In WebAssembly they are outside the memory that every run
// resets (assembly/tables.as).
export const EXP_K = new Float64Array(256);
export const EXP_W = new Float64Array(256);
export const EXP_F = new Float64Array(256);
export const NORMAL_K = new Float64Array(128);
export const NORMAL_W = new Float64Array(128);
export const NORMAL_F = new Float64Array(128);
