/** Columns of the measurements of a group, the current consumer lag, and its change. */
export const HANDLED = 0;
export const DEAD = 1;
export const DROPPED = 2;
export const DUPLICATES = 3;
export const REBALANCES = 4;
export const GROUP_WAITED = 5;
export const GROUP_STARTED = 6;
export const LATENCY_SUM = 7;
/** Messages at the end of the run without an attempt, and without a success, each with the sum of their ages. */
export const UNSTARTED = 8;
export const UNSTARTED_AGES = 9;
export const UNHANDLED = 10;
export const UNHANDLED_AGES = 11;
/** The dropped messages that expired before their first delivery. */
export const EXPIRED = 12;
/** The seconds for which messages have held consumers. */
export const HANDLING_AREA = 13;
/** Messages that left the queue after a delivery without a success, and the sum of their ages. */
export const ABANDONED = 14;
export const ABANDONED_AGES = 15;
/** The highest age at which a message was handled or abandoned. */
export const HIGHEST_AGE = 16;
export const COLUMNS = 17;
export const LAG_AREA = 17;
export const LAG = 18;
export const LAG_CHANGE = 19;
/** The messages that hold a consumer now. */
export const HANDLING = 20;
/** The age of the oldest unfinished message now. 0 without one. */
export const OLDEST_AGE = 21;
/** Poison messages since the start of the run that have been delivered, and those that have left the queue before a fix. */
export const POISONS_DELIVERED = 22;
export const POISONS_REMOVED = 23;
