// Outside of a worker, the engine exports a class that has the interface of one. The script of the worker and `elkInProcess` share this module.
declare module 'elkjs/lib/elk-worker.min.js' {
  const engine: { readonly Worker: new () => never };
  export default engine;
}
