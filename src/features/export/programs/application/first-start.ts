// The facts about its programs that a design must state, because their first start on AWS depends on them.
import { shortList } from '../../../../base/index.js';
import type { Plan, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { targetsOf } from '../../../../catalogue/aws-resources/task-lifecycle.js';
import { callGraph } from '../../../../catalogue/contracts/call-graph.js';
import { programOf, type ContainerProgram } from '../../../../catalogue/contracts/program.js';
import { componentAt, viewOf } from '../../../../catalogue/contracts/view.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { caused, noteContent, type NoteText, type PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { isKind, referencesOf, type Architecture, type Component } from '../../../../model/index.js';

interface Container {
  readonly component: Component;
  readonly region: RegionPlan;
  readonly service: ServicePlan;
  /** As written, without the variables of the export. */
  readonly program: ContainerProgram;
}

const code = (text: string): string => `\`${text}\``;

function action(component: string, text: NoteText): PlanNote {
  return { component, ...noteContent(text), warning: 'action' };
}

export function firstStartNotes(plan: Plan, design: Architecture): PlanNote[] {
  // A copy in a standby region is no component of the design.
  const containers = plan.regions.flatMap((region) =>
    region.services.flatMap((service): Container | [] => {
      const component = componentAt(design, service.origin.component);
      return component && !component.standby && !service.standIn ? { component, region, service, program: programOf(component) } : [];
    }),
  );
  return [
    ...containers.flatMap((each) => [
      ...fileSystemNotes(each),
      ...listenerNotes(each, plan, design),
      ...hostNotes(each),
      ...endlessTaskNotes(each, containers),
      ...neighbourNotes(each, containers),
    ]),
    ...schemaNotes(plan, design),
    ...originHeaderNotes(plan, containers),
  ];
}

/** A design without `image` describes a program that is still to be written, which can keep to the README. */
function fileSystemNotes({ component, program: { image, writable } }: Container): PlanNote[] {
  if (viewOf<'app_server'>(component).writable !== undefined) {
    const shipped = writable.filter((path) => !/^\/(?:var|run|tmp)(?:\/|$)/.test(path));
    const message = `Files and folders that its image has in ${shortList(shipped.map(code))} are hidden, because each folder of \`writable\` starts empty. If it needs them, write \`writable: ["/"]\`.`;
    return shipped.length > 0 ? [{ component: component.id, message }] : [];
  }
  if (image === null) return [];
  const message =
    'Its container can write only to `/tmp` and to its volumes, and many images exit then: nginx, Apache and Rails write elsewhere at their start. `writable: ["/"]` runs it as Docker does. To stay read-only, write `writable: []`, or list the folders, which start empty.';
  return [action(component.id, caused({ type: 'read-only root' }, message))];
}

/** An image that has another port or no page at `/` never becomes healthy. */
function listenerNotes({ component, region, service, program }: Container, plan: Plan, design: Architecture): PlanNote[] {
  if (program.image === null) return [];
  const { id, port, health_path } = viewOf<'app_server'>(component);
  const targets = targetsOf(region, service);
  const ask = (property: string, value: string, message: string): PlanNote =>
    action(id, caused({ type: 'unstated', property, value }, message));
  const notes: PlanNote[] = [];
  if (port === undefined && (targets.length > 0 || (service.discoverable && !service.mayNotListen)))
    notes.push(
      ask(
        'port',
        String(program.port),
        `It gets its requests at port ${program.port}, which it finds in \`PORT\`. Many images ignore that variable. Write the \`port\` that the image listens on.`,
      ),
    );
  const statesPath = (balancer: string): boolean =>
    componentAt(design, balancer)?.written.some(({ name, text }) => name === 'health_check' && /\bpath\s*:/.test(text)) === true;
  const isAsked = plan.notes.some((note) => note.component === id && note.cause?.type === 'health path');
  if (health_path === undefined && !isAsked && targets.some(({ balancer, health }) => health.path === '/' && !statesPath(balancer)))
    notes.push(
      ask(
        'health_path',
        '"/"',
        'A load balancer checks it on `/`, and the deployment fails if that page answers 401 or 404, as in most APIs. Write a `health_path` that answers with 200 to 399 without a login.',
      ),
    );
  return notes;
}

const HOST_LIST = /(?:ALLOWED|TRUSTED)_?(?:HOSTS?|DOMAINS)$/i;

/** Django, Rails and others refuse a request whose `Host` is not in their list. */
function hostNotes({ component, region, service, program: { env, secrets } }: Container): PlanNote[] {
  const names = [...secrets, ...env.flatMap(([name, value]) => (/(?:^|[\s,;"'[])\*(?:$|[\s,;"'\]])/.test(value) ? [] : name))];
  const name = names.find((each) => HOST_LIST.test(each));
  if (name === undefined || targetsOf(region, service).every(({ health }) => health.path === null)) return [];
  const message = `A health check has the IP address of the task as its \`Host\`. If \`${name}\` makes the program refuse that, the deployment fails: allow \`*\`, or exempt the health path.`;
  return [action(component.id, message)];
}

/** A task that runs the program of a service never exits. Another `env` can select another mode of the program. */
function endlessTaskNotes({ component, service, program }: Container, all: readonly Container[]): PlanNote[] {
  const { image, command } = program;
  if (!service.scheduled || (image === null && command.length === 0)) return [];
  const settingsOf = ({ image: name, env }: ContainerProgram): string => JSON.stringify([name, env]);
  const twin = all.find(
    (other) =>
      !other.service.scheduled &&
      settingsOf(other.program) === settingsOf(program) &&
      (command.length === 0 || other.program.command.join('\n') === command.join('\n')),
  );
  if (!twin) return [];
  const runs = command.length === 0 ? 'the default command of the image' : 'the command';
  const message = `It runs ${runs} of the service \`${twin.component.id}\`, so each run may start a task that never exits. Write a \`command\` that does the work and exits.`;
  return [action(component.id, caused({ type: 'task command' }, message))];
}

const SOCKET = /^unix:|\.sock(?:et)?$/;

/** Containers that share a machine elsewhere have a task each. */
function neighbourNotes({ component, service, program }: Container, all: readonly Container[]): PlanNote[] {
  const referred = (program.templates ?? []).flatMap(([, template]) => referencesOf(template)).map((each) => each.component);
  const callees = all.filter((other) => service.calls.some(({ on, key }) => on === 'service' && key === other.service.origin.key));
  return callees.flatMap(({ component: { id }, service: { origin, port } }) => {
    const address = `${kebab(origin.key)}:${port}`;
    if (referred.includes(id) || program.env.some(([, value]) => value.includes(address))) return [];
    const loopback = new RegExp(String.raw`(?:localhost|127\.0\.0\.1):${port}(?!\d)`);
    const [name] = program.env.find(([, value]) => loopback.test(value)) ?? [];
    const isProxy = isKind(component, 'web_server') && program.image !== null;
    if (name === undefined && !isProxy && !program.env.some(([, value]) => SOCKET.test(value) && value.includes(id))) return [];
    const message = `It reaches \`${id}\` only over TCP, at \`${address}\`. The export runs no two programs in one task, so they share neither \`localhost\`, a Unix socket nor a folder. Give its configuration \`${id}.address\` in \`env\`, or build both programs into one image.`;
    return action(component.id, caused({ type: 'variable', callee: id, attribute: 'address' }, message));
  });
}

/** Asks once for each database whose callers the design describes as programs that exist. */
function schemaNotes({ regions }: Plan, design: Architecture): PlanNote[] {
  const graph = callGraph(design);
  const empty = regions.flatMap(({ databases }) => databases.filter(({ follows, migration }) => !follows && migration === undefined));
  return [...new Set(empty.map(({ origin }) => origin.component))].flatMap((id) => {
    const callers = graph.callers(id).flatMap((caller) => componentAt(design, caller) ?? []);
    const caller = callers.find((each) => ['image', 'command', 'handler'].some((name) => each.properties[name] !== undefined));
    if (!caller || !componentAt(design, id)) return [];
    const message = `It starts without tables, and the design states no migration. If \`${caller.id}\` migrates when it starts, write \`migration: at_start\` in \`${id}\`. Otherwise add a \`schedule\` with \`once: on\`, which starts a \`worker\` with the migration as its \`command\`, or write \`migration: manual\`.`;
    return action(id, caused({ type: 'schema', program: caller.id }, message));
  });
}

const ORIGIN_SECRET = /^(?:\w+_)?(?:(?:CLOUDFRONT|CDN|ORIGIN)_(?:\w+_)?(?:SECRET|HEADER)|ORIGIN_VERIFY)\w*$/i;

/** A program that demands a secret header from the CDN refuses every request. */
function originHeaderNotes({ regions }: Plan, containers: readonly Container[]): PlanNote[] {
  const cdn = regions.flatMap(({ managed }) => managed).find((each) => each.is === 'cdn' && each.origins.some(({ on }) => on !== 'bucket'));
  if (!cdn) return [];
  return containers.flatMap(({ component, program: { secrets, env } }) => {
    const name = [...secrets, ...env.map(([each]) => each)].find((each) => ORIGIN_SECRET.test(each));
    if (name === undefined) return [];
    const message = `\`${cdn.origin.component}\` sends no header with the value of \`${name}\`. If the program compares a header with it, it refuses every request: turn that check off, or add the header to the origin in the exported code.`;
    return action(component.id, message);
  });
}
