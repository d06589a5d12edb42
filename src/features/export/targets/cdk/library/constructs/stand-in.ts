import { DockerImageAsset, Platform } from 'aws-cdk-lib/aws-ecr-assets';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import type { Construct } from 'constructs';
import { STAND_IN_FOLDER } from '../constants';

/** The image of the stand-ins, which `cdk deploy` builds once for each architecture. */
export function standInImage(scope: Construct, architecture: ecs.CpuArchitecture): DockerImageAsset {
  const platform = architecture === ecs.CpuArchitecture.ARM64 ? Platform.LINUX_ARM64 : Platform.LINUX_AMD64;
  const id = 'StandIn.' + platform.platform;
  const built = scope.node.tryFindChild(id);
  if (built instanceof DockerImageAsset) return built;
  return new DockerImageAsset(scope, id, { directory: __dirname + STAND_IN_FOLDER, platform, exclude: ['node_modules'] });
}
