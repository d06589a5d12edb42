// The tables of kernel/tables.ts in AssemblyScript.

export const EXP_K = changetype<StaticArray<f64>>(memory.data(2048, 8));
export const EXP_W = changetype<StaticArray<f64>>(memory.data(2048, 8));
export const EXP_F = changetype<StaticArray<f64>>(memory.data(2048, 8));
export const NORMAL_K = changetype<StaticArray<f64>>(memory.data(1024, 8));
export const NORMAL_W = changetype<StaticArray<f64>>(memory.data(1024, 8));
export const NORMAL_F = changetype<StaticArray<f64>>(memory.data(1024, 8));
