/** The official WordPress image behind a CDN, with its files on a shared file system. */
export const BLOG = `
users readers { rate: 80/s }
dns site
dataset uploads { size: 50GiB }
cdn edge { ttl: 15m  objects: 5k }

region eu "eu-west-1" {
  load_balancer entry { tls: terminate  health_check: { interval: 30s, path: "/" } }
  app_server wordpress {
    scaling: { min: 2, max: 6, target: 60% }  concurrency: 1  workers: 10  memory: 2GiB  time: 40ms
    image: "wordpress:6.6"  port: 80
    writable: ["/var/run/apache2", "/var/lock/apache2"]
    env: {
      WORDPRESS_DB_HOST: db.address
      WORDPRESS_DB_USER: db.user
      WORDPRESS_DB_NAME: db.database
      WORDPRESS_DB_PASSWORD: db.password
      WORDPRESS_CONFIG_EXTRA: "define('MYSQL_CLIENT_FLAGS', MYSQLI_CLIENT_SSL);"
    }
  }
  sql_database db { engine: aurora_mysql  time: 2ms  storage: 20GiB  backup: on }
  file_storage content { holds: uploads  mount_path: "/var/www/html"  file_owner: 33 }
}

flow page {
  share: 30%  route: "GET /:slug"
  readers -> site -> edge -> entry -> wordpress
  repeat 5 { wordpress -> db: read }
}
flow asset {
  share: 69%  route: "GET /wp-content/*"
  readers -> site -> edge -> entry -> wordpress -> content: read
}
flow upload {
  share: 1%  route: "POST /wp-admin/async-upload.php"
  readers -> site -> edge: write -> entry -> wordpress -> content: write
  wordpress -> db: write
}
`;

/** Rails with Sidekiq, which read URLs with passwords, and a function. */
export const RAILS = `
users nurses { rate: 5/s }
external_service notify { url: "https://api.notify.example" }
region london "eu-west-2" {
  zones: 2
  load_balancer entry
  app_server web {
    image: "ghcr.io/example/vaccines:4.2"  port: 4000
    env: {
      REDIS_URL: valkey.url + "/1"
      DATABASE_URL: db.url
      REDIS_HOST: valkey.host
      REDIS_PORT: valkey.port
      DB_PASSWORD: db.password
      JDBC_URL: "jdbc:postgresql://" + db.address + "/$(PORT)\${HOME}"
      LITERAL: "db.host"
    }
  }
  worker sidekiq { image: "ghcr.io/example/vaccines:4.2"  env: { REDIS_URL: jobs.url, QUEUE: jobs.queue, TOKEN: notify.api_key } }
  function report { env: { PGHOST: db.host, S3_BUCKET: exports.bucket } }
  sql_database db
  key_value_store valkey { engine: redis }
  message_queue jobs { runs_in: valkey }
  object_storage exports
  file_storage scratch { mount_path: "/mnt/work" }
}
flow record {
  nurses -> entry -> web -> db: write
  web -> jobs: publish
  jobs ~> sidekiq -> notify
}
report -> db
report -> exports
report -> scratch
`;
