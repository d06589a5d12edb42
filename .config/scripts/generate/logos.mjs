// The logos that cards show, chosen from Simple Icons. The set is small, because both packages contain it.
import fs from 'node:fs';
import path from 'node:path';
import { root, Stop } from '../say.mjs';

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

/** Licences of single icons that ask for nothing beyond this notice. Most icons state none. */
const ALLOWED = new Set(['CC0-1.0', 'Apache-2.0']);

const folder = path.join(root, 'node_modules', 'simple-icons');
const read = (file) => fs.readFileSync(path.join(folder, file), 'utf8');

/** @returns {{ title: string, source: string, licence: string | null, guidelines: string | null, words: string[], path: string }[]} */
export function chosenLogos() {
  const icons = JSON.parse(read('data/simple-icons.json'));
  return CHOSEN.map(([slug, ...words]) => {
    const icon = icons.find((each) => each.slug === slug);
    const licence = icon?.license?.type ?? null;
    if (!icon || (licence !== null && !ALLOWED.has(licence)))
      throw new Stop(`Simple Icons has no icon ${slug} under a licence that .config/scripts/generate/logos.mjs allows.`);
    const shape = /<path d="([^"]+)"/.exec(read(`icons/${slug}.svg`))[1];
    return {
      title: icon.title,
      source: icon.source,
      licence,
      guidelines: icon.guidelines ?? null,
      words: [slug.replace(/^apache/, ''), ...words],
      path: shape,
    };
  });
}

function logoEntry({ title, licence, source, guidelines }) {
  return `${title} (${licence ?? 'no licence stated'}): ${source}${guidelines === null ? '' : `\n  Brand guidelines: ${guidelines}`}`;
}

/** The entry for THIRD_PARTY_NOTICES.txt. */
export function logoNotice() {
  const { version } = JSON.parse(read('package.json'));
  return `simple-icons ${version} (CC0-1.0)
https://github.com/simple-icons/simple-icons

The logos below are trademarks of their owners. Spandrel shows them only to identify a product, which implies no endorsement or
affiliation. Their licences grant no trademark rights. The file LICENSE has the text of Apache-2.0.

CC0-1.0 is the licence of the collection, and need not apply to a logo in it. "No licence stated" means that Simple Icons records none
for that logo. Its owner may still have a licence and brand guidelines, also where none are listed.

${chosenLogos().map(logoEntry).join('\n')}
`;
}
