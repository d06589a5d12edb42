/** Default quota of concurrent function instances of an account and region (docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html). */
export const FUNCTION_QUOTA = 1000;

/** Instances that Lambda keeps for functions without reserved concurrency (docs.aws.amazon.com/lambda/latest/dg/configuration-concurrency.html). */
export const UNRESERVED = 100;
