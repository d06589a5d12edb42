#!/usr/bin/env node
// Processor time and peak memory of `spandrel import` for large inputs, after a build. Usage: import-size.mjs [PART OF A LABEL]
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { measureCommand } from './peak-memory.mjs';
import { repositoryOf } from './import-size/repository.mjs';
import { SYSTEMS } from './import-size/systems.mjs';
import { args, sized } from './size.mjs';

const MEGABYTES = sized(200, 0.1);
const FILES = sized(50_000, 8);
const WORKLOADS = sized([600, 6000], [10]);

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-import-'));
const at = (...names) => path.join(folder, ...names);

function writeTraces(file, bytes) {
  const attributes = (all) => Object.entries(all).map(([key, stringValue]) => ({ key, value: { stringValue } }));
  const id = (number, length) => number.toString(16).padStart(length, '0');
  const batch = (trace, depth) => {
    const time = (ms) => `${1_700_000_000_000 + trace * 10 + ms}000000`;
    const span = {
      traceId: id(trace, 32),
      spanId: id(trace * 8 + depth + 1, 16),
      parentSpanId: depth === 0 ? '' : id(trace * 8 + depth, 16),
      kind: 2,
      startTimeUnixNano: time(depth),
      endTimeUnixNano: time(12 - depth),
      attributes: attributes({ 'http.request.method': 'GET', 'url.path': `/items/${trace}`, 'user_agent.original': 'browser '.repeat(12) }),
    };
    return JSON.stringify({
      resource: { attributes: attributes({ 'service.name': `service-${depth}` }) },
      scopeSpans: [{ spans: [span] }],
    });
  };
  const handle = fs.openSync(file, 'w');
  for (let trace = 0, size = 0; size < bytes; trace++) {
    size += fs.writeSync(handle, (trace === 0 ? '{"resourceSpans":[' : ',') + [0, 1, 2, 3, 4].map((depth) => batch(trace, depth)).join());
  }
  fs.writeSync(handle, ']}');
  fs.closeSync(handle);
}

function measure(label, source, write) {
  if (!label.includes(args[0] ?? '')) return;
  write();
  const { peak, seconds, messages } = measureCommand(['import', source]);
  const counts = messages.split('\n').flatMap((line) => (/^ *\d/.test(line) ? [line.trim()] : []));
  console.log(`${label}: ${seconds.toFixed(1)} s, ${Math.round(peak)} MiB; ${counts.slice(0, 2).join('; ')}`);
}

function writeAll(name, files) {
  for (const [file, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(at(name, file)), { recursive: true });
    fs.writeFileSync(at(name, file), typeof content === 'string' ? content : JSON.stringify(content));
  }
}

try {
  measure(`${MEGABYTES} MB of traces`, at('traces.json'), () => writeTraces(at('traces.json'), MEGABYTES * 1e6));
  measure(`${FILES.toLocaleString('en-US')} files`, at('files'), () => writeAll('files', repositoryOf(FILES)));
  for (const [index, [label, filesOf]] of Object.entries(SYSTEMS).entries()) {
    for (const size of WORKLOADS)
      measure(`${label}, ${size} workloads`, at(`${index}-${size}`), () => writeAll(`${index}-${size}`, filesOf(size)));
  }
} finally {
  fs.rmSync(folder, { recursive: true });
}
