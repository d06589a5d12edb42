import { isSecret, type Address, type Setting } from './addresses.js';
import { ensure } from './data.js';
import { newComponent, set, type Component } from './system.js';
import { quoted, snakeCase } from './words.js';

/** Well-known providers by the word in their variables, with the domain of their API. */
const PROVIDERS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    adyen: 'adyen.com',
    anthropic: 'anthropic.com',
    braintree: 'braintreegateway.com',
    mailgun: 'mailgun.net',
    openai: 'openai.com',
    paypal: 'paypal.com',
    plaid: 'plaid.com',
    postmark: 'postmarkapp.com',
    sendgrid: 'sendgrid.net',
    stripe: 'stripe.com',
    twilio: 'twilio.com',
  }),
);

/** The endings of hosts on the internet. Other names with a dot, such as `orders.shop`, are a service and its namespace. */
const PUBLIC_HOST = /\.(?:com|net|org|io|co|ai|cloud)$|\..+\.[a-z]{2,3}$/;
/** Hosts in a cluster or a cloud account. */
const OWN_HOST = /\.svc\b|\.amazonaws\.com$/;
const SCHEME = /^(?:https?|wss?|smtps?)$/;

/** Keys with the address of a callee, and keys with the login for one. */
const ADDRESS_KEY = /(?:^|_)(?:url|uri|endpoint|host|hostname|address|addr|server|api|base)$/;
const CREDENTIAL_KEY = /^([a-z]+)_(?:(?:api|secret|auth|client|server|private)_)?(?:key|token|secret)$/;
/** Words of keys whose address is a link for people, or is called outside of requests. */
const NOT_A_CALLEE =
  /(?:^|_)(?:docs?|documentation|terms|privacy|help|support|about|logo|icon|images?|assets?|static|media|cdn|home|homepage|website|dashboard|console|login|logout|signup|return|success|cancel|repo|repository|git|download|update|changelog|release|mirror|registry|schema|issuer|jwks|otel|otlp|sentry|tracing|zipkin|jaeger|telemetry|metrics|logs?|proxy)(?:_|$)/;
/** Words that name no callee. A key of only these, such as `APP_BASE_URL`, has an address of the system itself. */
const GENERAL_WORD =
  /^(?:url|uri|endpoint|host|hostname|address|addr|server|api|base|app|application|site|web|front|frontend|backend|client|admin|ui|root|main|default|external|service|self|domain|https?|next|nextauth|nuxt|react|vite|vue|command|environment|v\d+)$/;

export function isPublicHost(host: string): boolean {
  return PUBLIC_HOST.test(host) && !/\.svc\b/.test(host);
}

/** A service of another company. Its kind stays a guess, because the host can also belong to another part of the same company. */
export function externalService(name: string, origin: string): Component {
  return newComponent(name, 'external_service', origin, true);
}

/** The services of other companies that the settings of programs name. */
export class ExternalServices {
  /** By the name of a well-known provider, or else by host. */
  private readonly found = new Map<string, Component>();

  get components(): Component[] {
    return [...this.found.values()];
  }

  /** The service at an address. `alias` is the host of an `ExternalName`, if the address names such a Service. */
  at(setting: Setting, address: Address, alias?: string): Component | undefined {
    const host = alias ?? address.host;
    const { scheme, port } = address;
    // The name of an alias is in the manifests, so it is no secret.
    if ((alias === undefined && isSecret(setting, address)) || !isPublicHost(host) || OWN_HOST.test(host)) return undefined;
    if (scheme !== undefined && !SCHEME.test(scheme)) return undefined;
    const key = snakeCase(setting.key);
    const provider = [...PROVIDERS].find(([, domain]) => host.endsWith(`.${domain}`))?.[0];
    const namesCallee = ADDRESS_KEY.test(key) && key.split('_').some((word) => !GENERAL_WORD.test(word));
    if (NOT_A_CALLEE.test(key) || !(alias !== undefined || provider !== undefined || namesCallee)) return undefined;
    const name = provider ?? (alias === undefined ? companyOf(host) : address.host.replace(/\..*/, ''));
    const service = ensure(this.found, provider ?? host, () => ({
      ...externalService(name, `runs at ${host}`),
      knownBy: 'address' as const,
      scope: host.replace(/\..*/, ''),
    }));
    if (!service.aliases.includes(host)) service.aliases.push(host);
    // The path is left out, because that of a webhook is its secret. So are the parts of an address in a Secret.
    const protocol = scheme ?? (/smtp|mail/.test(`${key} ${host}`) ? 'smtp' : undefined);
    const url = `"${protocol ?? ''}://${host}${port === undefined ? '' : `:${port}`}"`;
    const isShown = protocol !== undefined && !isSecret(setting, address) && quoted(url.slice(1, -1)) === url;
    if (isShown && !service.properties.has('url')) set(service, 'url', url);
    return service;
  }

  /** The well-known provider for which a setting is the login, such as `STRIPE_SECRET_KEY`. Only the key is read. */
  ofCredential({ key, file, secret }: Setting): Component | undefined {
    const [, word = ''] = CREDENTIAL_KEY.exec(snakeCase(key)) ?? [];
    // A shared file has the keys of all its readers.
    if (!PROVIDERS.has(word) || (file !== undefined && secret === true)) return undefined;
    return ensure(this.found, word, () => externalService(word, 'named by the variable of its key'));
  }
}

/** The label before the top-level domain, or before an ending such as `co.uk`. */
function companyOf(host: string): string {
  return /([^.]+)\.(?:(?:co|com|org|net|gov|ac)\.)?[a-z]+$/.exec(host)?.[1] ?? host;
}
