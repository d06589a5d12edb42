// Tells scrapes and health checks from the requests of users.

/** A path with an id, or with a deep prefix, belongs to the application: `/projects/7/metrics`. */
const PATH =
  /^(?:\/(?:[a-z_-]{1,30}|v\d)){0,2}\/_{0,2}(?:metrics|prometheus|health(?:[zy]|[_-]?check)?|readyz?|readiness|livez|liveness|ping|(?:nginx|stub|server)[_-]status)_{0,2}\/?$|^\/(?:actuator\/|healthz?\/live$|up$)/i;
const AGENT = /^"?(?:Prometheus|vmagent|kube-probe|GoogleHC|Envoy\/HC|Blackbox.Exporter|Pingdom)|Health.?Check|UptimeRobot/i;

export function isMonitoringPath(method: string, path: string): boolean {
  // Apache wakes its own processes with this request.
  if (method === 'OPTIONS' && path === '*') return true;
  return path.includes('grpc.health.') || ((method === 'GET' || method === 'HEAD' || method === '') && PATH.test(path));
}

/** An agent that sends data, as by remote write, is a user. */
export function isMonitoringAgent(method: string, agent: string): boolean {
  return method !== 'POST' && AGENT.test(agent);
}
