import { slug } from '../../../../../catalogue/plan-parts/names.js';
import { imageParts } from '../../../../../catalogue/contracts/program.js';
import { accountOf, secretsOf, type ContainerSoftware } from '../../../programs/software.js';
import { selector, variablesOf } from '../objects.js';
import type { Context, OperatedStore } from './store.js';

/** The images of version 0.1 for the software that has another one today. */
const FORMER_IMAGES: ReadonlyMap<string, string> = new Map([['versity/versitygw', 'minio/minio']]);

/** A store that version 0.1 ran as one pod, with the text of its file. Null if the design has other software now. */
export function singlePod(text: string, software: ContainerSoftware, { named }: Context): OperatedStore | null {
  const image = imageParts(software.image).name ?? software.image;
  if (!text.includes(FORMER_IMAGES.get(image) ?? image)) return null;
  const number = (pattern: RegExp): number => Number(pattern.exec(text)?.[1] ?? 0);
  const secrets = [...text.matchAll(/name: passwords\n +key: (\w+)/g)].map(([, key = '']) => key);
  const hasLogin = secretsOf(software).every((key) => secrets.includes(key));
  const port = number(/containerPort: (\d+)/) || software.port;
  return {
    ...named,
    cpu: number(/cpu: (\d+)m/),
    memory: number(/memory: (\d+)Mi/),
    pods: selector(named),
    replicas: 1,
    port,
    metricsPorts: [],
    account: { ...variablesOf(named, { ADDRESS: `${named.name}:${port}` }), ...(hasLogin && accountOf(software, slug(named.name))) },
    objects: () => [],
    keptFile: { text, secrets },
  };
}
