/** Settings that work only in certain combinations: authentication, functions behind a stream and a topic, two keyspaces, and CloudFront in an opt-in region with a bucket in another. */
export const COMBINATIONS = `
  region home "eu-south-1" { zones: 2 }
  users people { rate: 1/s }
  identity_provider staff { in: home }
  identity_provider guests { in: home }
  load_balancer office { in: home tls: terminate authentication: oidc }
  load_balancer partners { in: home tls: terminate authentication: oidc }
  web_server web { in: home }
  web_server admin { in: home }
  message_queue clicks { in: home engine: kinesis }
  function tally { in: home }
  wide_column_database visits { in: home }
  wide_column_database totals { in: home }
  cdn near {}
  object_storage pictures { in: home }
  region away "eu-west-1" { zones: 2 }
  object_storage films { in: away }
  message_queue orders { in: home engine: kafka replicas: 2 }
  function bill { in: home }
  flow buy { people -> partners -> web ~> orders ~> bill }
  flow work { people -> office -> staff  office -> web  office -> admin }
  flow visit { people -> partners -> web ~> clicks ~> tally -> visits: write  tally -> totals: write }
  flow view { people -> near -> pictures: read }
  flow watch { people -> near -> films: read }`;
