import { expect, test } from 'vitest';
import { findings } from '../../catalogue/kinds/design.js';

// With 10ms, api passes 100/s of the 150/s.
test.each([
  ['queue/lag-grows', 'message_queue q  worker w { time: 80ms }', 'u -> api -> q: publish  q ~> w'],
  ['load/overload', 'app_server w { time: 80ms }', 'u -> api -> w'],
  ['load/overload', 'app_server w { time: 80ms }  app_server front { time: 1ms }', 'u -> front -> api  front -> w'],
  ['load/overload', 'app_server w { time: 1ms  threads: 2 }  external_service x { time: 80ms }', 'u -> api -> w -> x'],
  ['load/high-utilisation', 'app_server w { time: 6ms }', 'u -> api -> w'],
])('%s of `%s` names the overload that holds back its load', async (rule, components, flow) => {
  const messageWith = async (time: string): Promise<string | undefined> => {
    const all = await findings(`users u { rate: 150/s }  app_server api { time: ${time} }  ${components}  flow f { ${flow} }`);
    return all.find(({ code, message }) => code === rule && message.startsWith('w '))?.message;
  };
  expect(await messageWith('10ms')).toContain('. While api is overloaded, only 100/s of the 150/s arrive');
  expect(await messageWith('1ms')).not.toContain('While');
});
