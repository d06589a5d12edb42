import { readdir, readFile, readlink } from 'node:fs/promises';

/** A socket that accepts connections or datagrams. */
export interface Listener {
  readonly inode: string;
  readonly port: number;
  readonly loopback: boolean;
}

/** The state of a socket without a peer, in each table of /proc/net: TCP_LISTEN, and TCP_CLOSE for UDP. */
const LISTENING = { tcp: '0A', tcp6: '0A', udp: '07', udp6: '07' } as const;

type Table = keyof typeof LISTENING;

/** 127.0.0.0/8, the same mapped to IPv6, and ::1. The kernel prints words of 32 bits in little-endian order. */
const LOOPBACK = /^(?:(?:0{16}FFFF0000)?[\dA-F]{6}7F|0{25}10{6})$/;

/** The listeners in the text of a table of /proc/net. */
export function parseListeners(table: Table, text: string): Listener[] {
  return text
    .split('\n')
    .filter((line) => line.includes(` ${LISTENING[table]} `))
    .map((line) => {
      const columns = line.trim().split(/ +/);
      const [address, port] = columns[1].split(':');
      return { inode: columns[9], port: parseInt(port, 16), loopback: LOOPBACK.test(address) };
    });
}

/** Processes and their files can disappear while they are read, and a kernel without IPv6 has no tables for it. */
const ifMissing =
  <T>(fallback: T) =>
  (error: NodeJS.ErrnoException): T => {
    if (error.code === 'ENOENT' || error.code === 'ESRCH') return fallback;
    throw error;
  };

async function openFiles(pid: number): Promise<string[]> {
  const descriptors = await readdir(`/proc/${pid}/fd`).catch(ifMissing<string[]>([]));
  return Promise.all(descriptors.map((descriptor) => readlink(`/proc/${pid}/fd/${descriptor}`).catch(ifMissing(''))));
}

/** The listeners that these processes own. */
export async function listenersOf(pids: readonly number[]): Promise<Listener[]> {
  const owned = new Set((await Promise.all(pids.map(openFiles))).flat());
  const read = async (table: Table): Promise<Listener[]> =>
    parseListeners(table, await readFile(`/proc/net/${table}`, 'latin1').catch(ifMissing('')));
  const all = await Promise.all((Object.keys(LISTENING) as Table[]).map(read));
  return all.flat().filter(({ inode }) => owned.has(`socket:[${inode}]`));
}
