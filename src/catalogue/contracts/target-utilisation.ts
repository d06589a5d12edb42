/** Utilisation that leaves room for a burst and for the loss of a replica. It is a rule of thumb: from 70% to 90%, the mean time in M/M/1 triples. */
export const TARGET_UTILISATION = 0.7;
