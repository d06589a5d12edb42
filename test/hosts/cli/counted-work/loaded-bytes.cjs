// With `node --require`, prints the bytes of the modules that the main thread reads from the folder of the program.
const fs = require('node:fs');
const path = require('node:path');
const { isMainThread } = require('node:worker_threads');

if (isMainThread) {
  const dist = path.dirname(fs.realpathSync(process.argv[1]));
  const files = new Set();
  const { readFileSync } = fs;
  fs.readFileSync = (file, options) => {
    files.add(String(file));
    return readFileSync(file, options);
  };
  process.on('exit', () => {
    const modules = [...new Set([...files, ...Object.keys(require.cache)])].filter((file) => file.startsWith(dist) && /\.c?js$/.test(file));
    fs.writeSync(2, `loaded ${modules.reduce((sum, file) => sum + fs.statSync(file).size, 0)} bytes\n`);
  });
}
