import { seeded } from '../diagram/random.js';

/** The latencies of an M/M/c queue with a mean service time of 1, in the order of their ends, as a log has them. */
export function queueLatencies(servers: number, utilisation: number, count: number, seed: number): number[] {
  const random = seeded(seed);
  const free = Array.from({ length: servers }, () => 0);
  let arrival = 0;
  const requests = Array.from({ length: count }, () => {
    arrival -= Math.log(random()) / (servers * utilisation);
    const server = free.indexOf(Math.min(...free));
    free[server] = Math.max(arrival, Math.min(...free)) - Math.log(random());
    return { arrival, end: free[server] };
  });
  return requests.sort((a, b) => a.end - b.end).map((request) => request.end - request.arrival);
}
