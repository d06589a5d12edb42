// The function of network/integers.ts in AssemblyScript.

@inline
export function multiply(a: i32, b: i32): i32 {
  return a * b;
}
