// A monorepo: source code, translations, schemas and assets, and for each 500 files a service with manifests for two environments.
const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join('\n');
const code = lines(60, (i) => `export const step${i} = (order) => order.items.filter((item) => item.price > ${i});`);
const FILES = [
  ...Array.from({ length: 11 }, () => ['src', '.ts', code]),
  ['scripts', '.py', lines(60, (i) => `def step${i}(order):\n    return order.total * ${i}`)],
  ['docs', '.md', lines(40, (i) => `Step ${i} validates the order, and passes it to the next service.`)],
  ['assets', '.png', '\0PNG'.repeat(2000)],
  ['views', '.hbs', lines(40, (i) => `<li>{{ item${i} }}</li>`)],
  ['locales', '.yml', `en:\n${lines(150, (i) => `  message${i}: Your order has arrived`)}`],
  ['config', '.yaml', lines(30, (i) => `feature${i}:\n  enabled: true\n  timeout: ${i}s`)],
  ['api', '.yaml', `openapi: 3.0.0\npaths:\n${lines(60, (i) => `  /v${i}:\n    get:\n      parameters:\n        - name: apiVersion`)}`],
  ['data', '.json', `[${lines(150, (i) => `{ "id": ${i}, "name": "Item", "tags": ["a", "b"] },`)}{}]`],
  ['schemas', '.json', `{ "properties": {${lines(80, (i) => `"field${i}": { "type": "string" },`)} "services": { "type": "array" } } }`],
];

const manifest = (name, callee, replicas) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - image: shop/${name}:{{ tag }}
          env: [{ name: NEXT_URL, value: "http://${callee}" }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} } }
`;

export function repositoryOf(size) {
  const files = { 'compose.yaml': 'services: { app: { build: ., volumes: [".:/app"] } }' };
  for (let index = 0; index < size; index++) {
    const service = Math.floor(index / 500);
    const name = `shop${service}`;
    const [folder, ending, content] = FILES[index % FILES.length];
    files[`services/${name}/${folder}/part${index % 7}/file${index}${ending}`] = content;
    if (index % 500 > 0) continue;
    files[`services/${name}/Dockerfile`] = 'FROM node:22\nCOPY . .\nCMD ["node", "src/main.js"]';
    files[`deploy/production/${name}.yaml.j2`] = manifest(name, `shop${service >> 1}`, 3);
    files[`deploy/staging/${name}.yaml.j2`] = manifest(name, `shop${service >> 1}`, 1);
  }
  return files;
}
