const region = (name: string): string => `
region ${name}
api_gateway gate_${name} { in: ${name} }
${['trips', 'match', 'fares', 'track'].map((each) => `app_server ${each}_${name} { in: ${name}  replicas: 4  time: 5ms }`).join('\n')}
cache geo_${name} { in: ${name} }
sql_database db_${name} { in: ${name} }
message_queue events_${name} { in: ${name} }
worker bills_${name} { in: ${name} }
worker mails_${name} { in: ${name} }`;

const calls = (name: string): string => `
  people -> route -> gate_${name} -> trips_${name} -> match_${name} -> geo_${name}: read
  gate_${name} -> track_${name} -> geo_${name}: write
  gate_${name} -> fares_${name} -> geo_${name}: read
  trips_${name} -> db_${name}: write
  trips_${name} -> events_${name}: publish
  events_${name} -> bills_${name} -> bank
  events_${name} -> mails_${name}`;

/** A region of ten components with its monitoring, and a standby without traffic. */
export const TAXIS = `architecture taxis "Taxis"
users people { rate: 20/s }
dns route { routing: failover  primary: gate_east  secondary: gate_west  ttl: 2s  health_check: { interval: 2s  failures: 2 } }
external_service bank
prometheus prom { scrapes: [trips_east] }
${region('east')}${region('west')}
flow ride {${calls('east')}${calls('west').replace('people -> ', '')}
}
scenario lost { duration: 20s  at 5s: fail east }
scenario slow { duration: 20s  at 5s: slow bank by 2x }`;
