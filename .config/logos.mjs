// The logos that cards show, chosen from Simple Icons. The set is small, because both packages contain it.
import fs from 'node:fs';
import path from 'node:path';
import { root, Stop } from './say.mjs';

/** Each entry is the slug of an icon, followed by other words for its product. The slug without `apache` is a word as well. */
const CHOSEN = [
  'postgresql postgres, mysql, mariadb, redis, mongodb mongo, neo4j, etcd, consul, influxdb, timescale timescaledb, victoriametrics',
  'apachecassandra, elasticsearch, opensearch, apachesolr, clickhouse, cockroachlabs cockroachdb, sqlite, minio',
  'apachekafka, rabbitmq, natsdotio nats, apachepulsar, temporal, celery, apachespark',
  'nginx, haproxy, envoyproxy envoy, traefikproxy traefik, kong, istio, kubernetes k8s, docker',
  'go golang, nodedotjs node nodejs, python, kotlin, scala, dotnet net c#, elixir, cplusplus c++, typescript',
  'spring springboot, rubyonrails rails, django, fastapi, flask, nextdotjs nextjs, graphql',
  'stripe, paypal, adyen, auth0, okta, mailgun, algolia, anthropic claude, googlegemini gemini, github, sentry, pagerduty',
  'cloudflare, fastly, akamai, supabase, vercel, googlebigquery bigquery',
].flatMap((line) => line.split(', ').map((entry) => entry.split(' ')));

/** Licences of single icons that ask for nothing beyond this notice. An icon without one has the CC0 of the package. */
const ALLOWED = new Set(['CC0-1.0', 'Apache-2.0']);

const folder = path.join(root, 'node_modules', 'simple-icons');
const read = (file) => fs.readFileSync(path.join(folder, file), 'utf8');

/** @returns {{ title: string, source: string, licence: string, words: string[], path: string }[]} */
export function chosenLogos() {
  const icons = JSON.parse(read('data/simple-icons.json'));
  return CHOSEN.map(([slug, ...words]) => {
    const icon = icons.find((each) => each.slug === slug);
    const licence = icon?.license?.type ?? 'CC0-1.0';
    if (!icon || !ALLOWED.has(licence)) throw new Stop(`Simple Icons has no icon ${slug} under a licence that .config/logos.mjs allows.`);
    const shape = /<path d="([^"]+)"/.exec(read(`icons/${slug}.svg`))[1];
    return { title: icon.title, source: icon.source, licence, words: [slug.replace(/^apache/, ''), ...words], path: shape };
  });
}

/** The entry for THIRD_PARTY_NOTICES.txt. */
export function logoNotice() {
  const { version } = JSON.parse(read('package.json'));
  return `simple-icons ${version} (CC0-1.0)
https://github.com/simple-icons/simple-icons

The logos below are trademarks of their owners. Spandrel shows them only to identify a product, which implies no endorsement or
affiliation. Their licences grant no trademark rights. The file LICENSE has the text of Apache-2.0.

${chosenLogos()
  .map(({ title, licence, source }) => `${title} (${licence}): ${source}`)
  .join('\n')}
`;
}
