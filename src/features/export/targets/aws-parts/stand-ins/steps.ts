// The steps before a deployment with stand-ins.
import type { Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../../catalogue/plan-parts/note.js';
import { programsOf, type ProgramPlan } from '../../../programs/application/aws-endpoints.js';
import type { Tool } from '../../../../../catalogue/aws-plan/tool.js';
import type { ExportFile } from '../../../output/files.js';
import { STAND_IN } from '../../../programs/stand-in/layout.js';

const SCRIPT = 'push-stand-in.sh';

const IMAGE_STEPS: Readonly<Record<Tool, string>> = {
  terraform: `Run \`sh ${SCRIPT}\` after each export, with Docker and the credentials of the account. It pushes the image of the stand-ins to ECR.`,
  cdk: 'Start Docker before `cdk deploy`, which builds the image of the stand-ins.',
};

export function standInSteps({ name, regions }: Plan, tool: Tool): PlanNote[] {
  return [
    { component: name, message: IMAGE_STEPS[tool], warning: 'step' },
    ...regions.flatMap(certificateSteps),
    ...regions.flatMap(scheduleNotes),
  ];
}

/** A listener keeps its TLS. CloudFront accepts no self-signed certificate, so its origins have another step. */
function certificateSteps({ code, balancers, managed }: RegionPlan): PlanNote[] {
  const origins = new Set(managed.flatMap((each) => (each.is === 'cdn' ? each.origins.map(({ to }) => to) : [])));
  const create = 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=stand-in.example.com -keyout key.pem -out cert.pem';
  const upload = `aws acm import-certificate --region ${code} --certificate fileb://cert.pem --private-key fileb://key.pem`;
  const message = `Set the ARN of a certificate. Without a domain, run \`${create}\` and \`${upload}\` in a temporary folder. k6 then needs \`--insecure-skip-tls-verify\`.`;
  return balancers
    .filter(({ origin, certificate }) => certificate?.from === 'given' && !origins.has(origin.key))
    .map(({ origin: { component } }) => ({ component, message, warning: 'step' }));
}

function scheduleNotes({ services, managed }: RegionPlan): PlanNote[] {
  return services.flatMap(({ origin, standIn }) => {
    const [first, ...others] = managed.filter((each) => standIn && each.is === 'schedule' && each.target === origin.key);
    const message = `The stand-in of \`${origin.component}\` has one task definition, and plays the flow of \`${first?.origin.component ?? ''}\` instead.`;
    return others.map(({ origin: { component } }): PlanNote => ({ component, message, warning: 'broken' }));
  });
}

/** The CPU architecture of a function, or of the machines of a service; null if the deployment chooses it. */
export function fixedArchitecture(program: ProgramPlan): 'ARM64' | 'X86_64' | null {
  if ('cpuArchitecture' in program) return program.cpuArchitecture;
  if (!('machine' in program) || !program.machine) return null;
  return program.machine.arm ? 'ARM64' : 'X86_64';
}

/** Terraform builds no images. Lambda rejects one with the attestation that Docker adds by default. */
export function pushScript(regions: readonly RegionPlan[]): ExportFile {
  const pushes = regions.flatMap(programsOf).flatMap((program) => {
    const { standIn } = program;
    return standIn
      ? `push ${standIn.region} ${standIn.repository} ${standIn.version} ${fixedArchitecture(program) ?? '"$architecture"'}`
      : [];
  });
  const text = `#!/bin/sh
# Builds the stand-in, and pushes it to ECR. The argument is the value of cpu_architecture. terraform destroy leaves the repository.
set -eu
cd "$(dirname "$0")"
architecture="\${1:-X86_64}"
account="$(aws sts get-caller-identity --query Account --output text)"

push() {
  case "$4" in
    X86_64) platform=linux/amd64 ;;
    ARM64) platform=linux/arm64 ;;
    *) echo 'Use X86_64 or ARM64.' >&2; exit 2 ;;
  esac
  registry="$account.dkr.ecr.$1.amazonaws.com"
  aws ecr describe-repositories --region "$1" --repository-names "$2" >/dev/null 2>&1 ||
    aws ecr create-repository --region "$1" --repository-name "$2" >/dev/null
  aws ecr get-login-password --region "$1" | docker login --username AWS --password-stdin "$registry"
  BUILDX_NO_DEFAULT_ATTESTATIONS=1 docker build --platform "$platform" --tag "$registry/$2:$3-$4" ${STAND_IN.folder}
  docker push "$registry/$2:$3-$4"
}

${[...new Set(pushes)].join('\n')}
`;
  return { path: SCRIPT, text };
}
