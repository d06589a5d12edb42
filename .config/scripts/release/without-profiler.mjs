// `node --import` this file before vsce. Its scan for secrets always runs a profiler, whose time grows with the square of the number of
// files. The profiler does nothing on a platform without this class, and the scan is the same.
import hooks from 'node:perf_hooks';

delete hooks.PerformanceObserver;
