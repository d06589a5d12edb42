import { PRESENT, type Resource } from './resources.js';

/** The paths of the objects of a list, or of repeated blocks. */
function itemsAt({ settings }: Resource, list: string): string[] {
  return [...settings].flatMap(([path, value]) => (value === PRESENT && path.replace(/(?:\[[^[\]]*\])+$/, '') === list ? path : []));
}

/** The props that version 0.1 had under another name, with the form of their value today. */
const RENAMED: readonly (readonly [type: RegExp, from: string, to: string, form?: string])[] = [
  [/^Queue$/, 'tries', 'maxReceives'],
  [/^Bucket$/, 'served', 'readByCdn'],
  [/^Bucket$/, 'oldDays', 'noncurrentDays'],
  [/^Firewall$/, 'counts', 'countOnly'],
  [/^Firewall$/, 'uploads', 'allowLargeBodies'],
  [/^Backup/, 'keepDays', 'retentionDays'],
  [/./, 'secretCopies', 'secretReplicas'],
  [/^(?:Service|ImageFunction)$/, 'securityGroup', 'securityGroups', '[$&]'],
  [/ListenerRule$/, 'targetGroups', 'action', 'elbv2.ListenerAction.forward($&)'],
];

/** A construct of version 0.2 or earlier with today's props. These versions had some values in the constructs themselves, and routes in other props. */
export function withCurrentProps(resource: Resource): Resource {
  const settings = new Map(resource.settings);
  const take = (path: string): string | undefined => {
    const value = settings.get(path);
    settings.delete(path);
    return value;
  };
  const move = (from: string, to: string): void => {
    for (const [path, value] of resource.settings)
      if ((path === from || path.startsWith(`${from}.`)) && settings.delete(path)) settings.set(to + path.slice(from.length), value);
  };
  for (const [type, from, to, form] of RENAMED) {
    if (!type.test(resource.type) || !settings.has(from)) continue;
    for (const item of [from, ...itemsAt(resource, from)]) move(item, to + item.slice(from.length));
    if (form !== undefined) settings.set(to, (settings.get(to) ?? '').replace(/.+/, form));
  }
  switch (resource.type) {
    case 'elbv2.ApplicationLoadBalancer':
      for (const path of resource.settings.keys())
        if (path.endsWith('.defaultTargetGroups'))
          settings.set(path.replace(/TargetGroups$/, 'Action'), `elbv2.ListenerAction.forward(${take(path) ?? ''})`);
      break;
    case 'ImageFunction':
      for (const [index, item] of itemsAt(resource, 'sources').entries()) {
        const at = settings.has(`${item}.id`) ? item : `sources[Source${index}]`;
        move(item, at);
        const isStream = take(`${at}.stream`) === 'true';
        const retries = take(`${at}.retries`);
        settings.set(`${at}.batchSize`, isStream ? '100' : '10');
        if (isStream) settings.set(`${at}.stream.start`, "'LATEST'");
        if (retries !== undefined) settings.set(`${at}.stream.retries`, retries);
      }
      break;
    case 'Gateway':
      for (const item of itemsAt(resource, 'routes')) {
        const name = item.slice('routes['.length, -1);
        const path = take(`${item}.path`);
        move(item, `addRoutes[${name}]`);
        settings.set(`addRoutes[${name}].routeKeys.${name}`, path === undefined ? "'$default'" : `'ANY ${path.slice(1, -1)}/{proxy+}'`);
      }
      break;
    case 'Cdn':
      for (const [index, item] of itemsAt(resource, 'origins').entries()) {
        const path = take(`${item}.path`);
        if (path !== undefined) settings.set(`paths.${path.slice(1, -1)}`, String(index));
      }
      break;
    case 'Schedule':
      settings.set('delivery.retries', '3').set('delivery.seconds', '3600');
      break;
    case 'Service':
      settings.set('connect.protocol', 'ecs.AppProtocol.http');
      if (settings.get('discoverable') === 'true')
        settings.set('connect.idleTimeout', 'Duration.seconds(300)').set('connect.requestTimeout', 'Duration.seconds(0)');
      break;
  }
  return { ...resource, settings };
}
