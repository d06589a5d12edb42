export * from './content-hash.js';
export * from './counted.js';
export * from './deep-equal.js';
export * from './group-by.js';
export * from './listed.js';
export * from './memoise.js';
export * from './nearest.js';
export * from './one-line.js';
