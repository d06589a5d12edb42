import type { Construct } from 'constructs';
import type { Config } from './config';
import { AppStack } from './app-stack';
import { DataStack } from './data-stack';
import { NetworkStack } from './network-stack';

/** Creates all stacks of cached. */
export function addStacks(scope: Construct, config: Config): void {
  const prefix = 'cached-' + config.environment;
  const network = new NetworkStack(scope, prefix + '-network', {
    env: { region: 'us-east-1' },
    config,
  });
  const data = new DataStack(scope, prefix + '-data', {
    env: { region: 'us-east-1' },
    config,
    network,
    terminationProtection: config.deletionProtection,
  });
  new AppStack(scope, prefix + '-app', {
    env: { region: 'us-east-1' },
    config,
    network,
    data,
  });
}
