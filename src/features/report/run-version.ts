/** The version of the format of saved runs. */
export const RUN_VERSION = 1;
