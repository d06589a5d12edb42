/** A tool that deploys a plan. */
export type Tool = 'terraform' | 'cdk';
