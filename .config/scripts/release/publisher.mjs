// Asks the registry whether the user of npm may publish a package. It reads metadata only.
import { execFile } from 'node:child_process';
import { invocation } from '../processes.mjs';
import { root, Stop } from '../say.mjs';

/** The name of a new package on npm, with its scope. */
const NAME = /^(?:@([a-z\d][a-z\d._-]*)\/)?[a-z\d][a-z\d._-]*$/;

/** Resolves to the `value` that an npm command prints, or to the code of its `error`. */
function askNpm(args, env) {
  return new Promise((resolve) => {
    execFile(...invocation('npm', [...args, '--json', '--prefer-online'], { cwd: root, env }), (failure, stdout) => {
      try {
        const value = JSON.parse(stdout);
        resolve(failure ? { error: value.error?.code ?? 'no error code' } : { value });
      } catch {
        resolve({ error: 'no answer in JSON' });
      }
    });
  });
}

/** Returns the user who may publish this version under this name. Stops when the registry denies that, or leaves it open. */
export async function checkPublisher(name, version, env = process.env) {
  const [isValid, scope] = NAME.exec(name ?? '') ?? [];
  if (!isValid) throw new Stop('`config.publishedName` in package.json is not a package name.');
  const [{ value: user, error }, known] = await Promise.all([askNpm(['whoami'], env), askNpm(['view', name], env)]);
  if (error) throw new Stop(`npm cannot identify the publisher (${error}). Check its registry, and run \`npm login\`.`);
  const refusal = (reason) => new Stop(`${user} cannot publish ${name}: ${reason}. Change \`config.publishedName\` in package.json.`);

  if (known.error === 'E404') {
    if (scope === undefined || scope === user) return user;
    const members = await askNpm(['org', 'ls', scope], env);
    if (Object.hasOwn(members.value ?? {}, user)) return user;
    throw refusal(`the registry does not confirm a membership of @${scope}${members.error ? ` (${members.error})` : ''}`);
  }
  if (known.error) throw new Stop(`npm cannot read the owners of ${name} (${known.error}).`);
  const [{ maintainers = [], versions = [] }] = [known.value].flat();
  const owners = [maintainers].flat().map((owner) => owner.name ?? owner.split(' ')[0]);
  if (!owners.includes(user)) throw refusal(`it belongs to ${owners.join(', ') || 'an unknown owner'}`);
  if ([versions].flat().includes(version)) throw new Stop(`${name} ${version} is already published. Set a new version.`);
  return user;
}
