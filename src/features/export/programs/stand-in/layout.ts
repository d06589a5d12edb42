// The files of the stand-in that targets name. The CDK library compiles this file with its own options, so it imports nothing.
export const STAND_IN = {
  /** The folder in an export, and the context of its Dockerfile. */
  folder: 'stand-in',
  /** The script for `node`, in that folder. */
  main: 'main.js',
  /** Answers 200 once the program is ready. */
  healthPath: '/healthz',
  /** The same check inside the container. */
  healthCommand: ['node', 'probe.js'],
} as const;
