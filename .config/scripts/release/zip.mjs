// Reads and compresses the archives that vsce and npm write. The offsets in a zip are those of PKWARE's APPNOTE.TXT, 4.3.
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { deflate, gzip } from 'libdeflate';

const END = Buffer.from('PK\x05\x06');
const LOCAL = Buffer.from('PK\x03\x04');
const DEFLATED = 8;
/** The flag of an entry whose sizes follow its data. */
const HAS_DESCRIPTOR = 8;

/** Each entry has its name, its record in the central directory, and its stored data. */
export function entriesOf(bytes) {
  const end = bytes.lastIndexOf(END);
  let at = bytes.readUInt32LE(end + 16);
  return Array.from({ length: bytes.readUInt16LE(end + 10) }, () => {
    const [name, extra, comment] = [28, 30, 32].map((offset) => bytes.readUInt16LE(at + offset));
    const record = Buffer.from(bytes.subarray(at, (at += 46 + name + extra + comment)));
    const local = record.readUInt32LE(42);
    const start = local + 30 + bytes.readUInt16LE(local + 26) + bytes.readUInt16LE(local + 28);
    return { name: record.toString('utf8', 46, 46 + name), record, data: bytes.subarray(start, start + record.readUInt32LE(20)) };
  });
}

/** libdeflate takes 3 % fewer bytes than zlib at its highest level. */
function tightest(bytes, unpack, pack) {
  const content = unpack(bytes);
  const packed = Buffer.from(pack(content, 12));
  if (!unpack(packed).equals(content)) throw new Error('A compressed file of the package differs from its original.');
  return packed;
}

/** The same archive at the highest level of compression, for which vsce has no option. */
export function recompressed(bytes) {
  const entries = entriesOf(bytes);
  let offset = 0;
  const files = entries.map(({ name, record, data }) => {
    const packed = record.readUInt16LE(10) === DEFLATED ? tightest(data, inflateRawSync, deflate) : data;
    record.writeUInt16LE(record.readUInt16LE(8) & ~HAS_DESCRIPTOR, 8);
    record.writeUInt32LE(packed.length, 20);
    record.writeUInt32LE(offset, 42);
    const file = Buffer.concat([LOCAL, record.subarray(6, 30), Buffer.alloc(2), Buffer.from(name), packed]);
    offset += file.length;
    return file;
  });
  const end = Buffer.from(bytes.subarray(bytes.lastIndexOf(END)));
  end.writeUInt32LE(offset, 16);
  return Buffer.concat([...files, ...entries.map(({ record }) => record), end]);
}

export function recompressedGzip(bytes) {
  return tightest(bytes, gunzipSync, gzip);
}
