import { commandSettings, type Setting } from '../addresses.js';
import { isAgent } from '../containers/workloads.js';
import { at, entries, isFields, list, stringsIn, text, texts } from '../data.js';
import { isUnknown } from './references.js';
import { valuesOf, type Resource, type Resources } from './resources.js';

/** A resource with the task definition or launch template that it runs. */
export function withDefinitions(resource: Resource, resources: Resources): Resource[] {
  const definitions = resources.targets(resource, 'taskdefinition launchtemplate launchconfiguration launchconfigurationname');
  return [resource, ...definitions.filter(({ type }) => /^(?:ecs_task_definition|launch_)/.test(type))];
}

/** The containers of an ECS service, without sidecars. */
export function containersOf(resource: Resource, resources: Resources): unknown[] {
  const all = withDefinitions(resource, resources).flatMap(({ values }) => {
    const written = at(values, 'containerdefinitions');
    return isFields(written) ? Object.values(written) : list(written);
  });
  const main = all.filter(
    (each) => !at(each, 'firelensconfiguration') && !isAgent(text(each, 'image')) && !/envoy|otel/.test(text(each, 'name')),
  );
  return main.length > 0 ? main : all;
}

/** The variables, secrets, command lines and user data of a program. */
export function settingsOf(resource: Resource, resources: Resources): Setting[] {
  const setting = (key: string, value: unknown): Setting => ({
    key: isUnknown(key) || key === '' ? 'environment' : key,
    value: stringsIn(value).join(' '),
  });
  const own = withDefinitions(resource, resources).flatMap((each) => [
    ...valuesOf(each, 'variables environmentvariables runtimeenvironmentvariables').flatMap((map) =>
      isFields(map) ? entries(map).map(([key, value]) => setting(key, value)) : [setting('', map)],
    ),
    ...valuesOf(each, 'userdata userdatabase64').map((value) => ({ ...setting('user data', value), secret: true })),
    ...valuesOf(each, 'filesystemid filesystemconfig filesystemconfigs').map((value) => setting('volume', value)),
  ]);
  const inContainers = containersOf(resource, resources).flatMap((container) => {
    if (!isFields(container)) return [setting('', container)];
    const variables = [...list(container, 'environment'), ...list(container, 'secrets')];
    return [
      ...variables.map((each) => setting(text(each, 'name'), isFields(each) ? (each.value ?? each.valuefrom) : each)),
      ...commandSettings(texts(container, 'command')),
    ];
  });
  return [...own, ...inContainers];
}
