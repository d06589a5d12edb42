// Every benchmark takes `--smallest`, which runs all of its steps on little input and installs nothing. The results of such a run mean nothing.

// A benchmark measures work, so its programs have no store of runs unless it gives them one. A test that imports a benchmark keeps its store.
if (process.env.VITEST === undefined) process.env.SPANDREL_STORE = 'off';

const FLAG = '--smallest';

export const isSmallest = process.argv.includes(FLAG);

/** The arguments of the script without the flag. */
export const args = process.argv.slice(2).filter((each) => each !== FLAG);

/**
 * @template T
 * @param {T} usual
 * @param {T} smallest
 * @returns {T}
 */
export function sized(usual, smallest) {
  return isSmallest ? smallest : usual;
}
