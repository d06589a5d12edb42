/** Topics before several consumers, event sources, readers of a stream, a gateway, the events of a bucket, and each target of a schedule. */
export const EVENTS = `
  architecture events "Events"
  region home "eu-west-3" { zones: 2 }
  schedule tick { every: 15m at: 00:05 }
  schedule nightly { every: 1d at: 03:00 count: 2 }
  schedule hourly { every: 1h }
  function accept { in: home provisioned: 1 }
  message_queue placed { in: home engine: sqs max_receives: 3 }
  message_queue closing { in: home engine: sqs ordered: on }
  worker mailer { in: home }
  function shipping { in: home concurrency_limit: 20 }
  worker cleanup { in: home }
  key_value_store orders { in: home engine: dynamodb partition_key: "customer" sort_key: "placed" sort_key_type: numeric }
  message_queue jobs { in: home engine: rabbitmq }
  cleanup -> jobs -> shipping
  flow buy { tick -> accept ~> placed  placed ~> mailer  placed ~> shipping { batch: 50, linger: 2s } }
  flow close { hourly -> closing  closing ~> mailer  closing ~> shipping }
  users people { rate: 1/s }
  api_gateway door { in: home authentication: oidc }
  app_server counter { in: home writable: ["/var/run"] }
  message_queue clicks { in: home engine: kinesis enhanced_fan_out: on }
  flow look { route: "GET /orders/:id" people -> door -> accept ~> shipping }
  flow click { route: "POST /clicks" people -> door -> counter ~> clicks ~> mailer }
  object_storage scans { in: home }
  flow scan { people -> scans: write  scans ~> placed  scans ~> clicks  scans ~> accept -> scans: write }
  flow clean { nightly -> cleanup -> orders: write }`;
