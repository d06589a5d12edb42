// The types and functions of kernel/native.ts in AssemblyScript.

export type Ints = StaticArray<i32>;
export type Reals = StaticArray<f64>;
export type Bytes = StaticArray<u8>;
export type Counters = StaticArray<u32>;
export type List<T> = StaticArray<T>;
export type Count = i64;

@inline
export function newList<T>(length: i32): List<T> {
  return new StaticArray<T>(length);
}

@inline
export function counted(count: Count): f64 {
  return <f64>count;
}

export function newRecords(length: i32): Ints {
  const start = (changetype<usize>(new StaticArray<i32>(length + 16)) + 63) & ~63;
  // An array has its size in bytes in the word before it.
  store<i32>(start - 4, length << 2);
  return changetype<Ints>(start);
}

@inline
export function realsOf(records: Ints): Reals {
  return changetype<Reals>(records);
}

// Adding 1.5 * 2^52 rounds to an integer in the low bits, which is faster than a conversion.
@inline
export function roughly(value: f64): i32 {
  return <i32>reinterpret<u64>(value + 6755399441055744.0);
}

@inline
export function zerosFrom(low: i32, high: i32, position: i32): i32 {
  return <i32>ctz((((<u64>high) << 32) | <u64>(<u32>low)) >> <u64>position);
}

@inline
export function newInts(length: i32): Ints {
  return new StaticArray<i32>(length);
}

@inline
export function newReals(length: i32): Reals {
  return new StaticArray<f64>(length);
}

@inline
export function rawInts(length: i32): Ints {
  return changetype<Ints>(__new((<usize>length) << 2, idof<Ints>()));
}

@inline
export function rawReals(length: i32): Reals {
  return changetype<Reals>(__new((<usize>length) << 3, idof<Reals>()));
}

@inline
export function newBytes(length: i32): Bytes {
  return new StaticArray<u8>(length);
}

@inline
export function newCounters(length: i32): Counters {
  return new StaticArray<u32>(length);
}

export function truncated(value: f64): i32 {
  return <i32>value;
}

@inline
export function bit(condition: bool): i32 {
  return <i32>condition;
}

export function unsigned(bits: i32): f64 {
  return <f64>(<u32>bits);
}

export function highWord(value: f64): i32 {
  return <i32>(reinterpret<u64>(value) >> 32);
}

export function lowWord(value: f64): i32 {
  return <i32>reinterpret<u64>(value);
}

export function fromWords(high: i32, low: i32): f64 {
  return reinterpret<f64>(((<u64>high) << 32) | <u64>(<u32>low));
}

export function copyInts(to: Ints, from: Ints): void {
  memory.copy(changetype<usize>(to), changetype<usize>(from), (<usize>from.length) << 2);
}

export function copyReals(to: Reals, from: Reals): void {
  memory.copy(changetype<usize>(to), changetype<usize>(from), (<usize>from.length) << 3);
}
