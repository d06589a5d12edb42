declare const Worker: new (url: string) => object;

export function startEngine(script: string): object {
  return new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
}
