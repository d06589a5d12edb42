/** The name of standard input among the inputs of a command. The shell can have opened a file for it. */
export const STDIN = '<stdin>';
