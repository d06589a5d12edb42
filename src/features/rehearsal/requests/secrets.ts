// The values that no result of a rehearsal may show.
import { formDecoded, jsonDecoded, percentDecoded } from './encodings.js';

const MASK = '***';
/** A shorter value is masked only as a whole word. */
const SHORTEST_ANYWHERE = 6;
const CREDENTIAL =
  /token|secret|pass(?:w|phrase|code)|pwd|(?:api|access|private)[_-]?key|session|jwt|auth(?!or(?!i[sz]))|csrf|xsrf|cookie|signature|credential|(?<![a-z])(?:pass|pin|t?otp)(?![a-z])/i;
/** The name and the value of a field: in a query or a form, in JSON or GraphQL, and in XML. */
const FIELDS = [
  /(?<![\w.-])([\w.-]{1,64})\]?=([^\s&;,"'<>]+)/g,
  /(?<![\w.-])([\w.-]{1,64})\]?"?\s*:\s*"(?=((?:[^"\\]|\\.){1,8192})")/g,
  /"([\w.-]{1,64})"\s*:\s*(\d{4,})/g,
  /<([\w.:-]{1,64})(?:\s[^<>]{0,256})?>([^<]{1,8192})</g,
];
/** The headers of a request whose values may be shown. Any other one can be a key. */
const HARMLESS_HEADER =
  /^(?:accept(?:-\w+)?|content-(?:type|encoding|language)|cache-control|user-agent|origin|referer|x-requested-with|traceparent|baggage)$/;

interface Request {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export class Secrets {
  private readonly values = new Set<string>();

  /** Adds one form of a secret. The code that encodes a secret adds the encoded form too. */
  add(value: string): void {
    if (this.values.has(value)) return;
    for (const each of [value, ...value.split(/\r?\n/)]) if (each.trim() !== '') this.values.add(each.trim());
  }

  /** Adds the credentials that a request has as it is sent. */
  addRequest({ path, headers, body }: Request): void {
    for (const [name, value] of Object.entries(headers)) {
      this.addHeader(name, value);
      if (!HARMLESS_HEADER.test(name) && name !== 'cookie') this.add(value);
    }
    const type = headers['content-type'] ?? '';
    const boundary = /boundary="?([^";]+)/i.exec(type)?.[1];
    this.addForm(/\?(.*)/.exec(path)?.[1] ?? '');
    if (/x-www-form-urlencoded/i.test(type)) this.addForm(body);
    if (boundary !== undefined) for (const part of body.split(`--${boundary}`)) this.addPart(part);
    // A string of JSON can have fields of its own, as a GraphQL query does.
    for (const text of [path, body, jsonDecoded(body)]) this.addFields(text);
  }

  /** Adds the value when the name is that of a credential. */
  addHeader(name: string, value: string): void {
    const basic = /^Basic +((?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?)$/i.exec(value)?.[1];
    const decoded = new TextDecoder().decode(Uint8Array.from(atob(basic ?? ''), (byte) => byte.charCodeAt(0)));
    this.add(decoded.replace(/^[^:]*:/, ''));
    if (name === 'cookie') for (const pair of value.split(';')) this.add(pair.slice(pair.indexOf('=') + 1));
    else if (name === 'set-cookie') this.add(/=([^;]*)/.exec(value)?.[1] ?? '');
    else if (CREDENTIAL.test(name) && !name.endsWith('-authenticate')) this.add(value.replace(/^[a-z]+ +/i, ''));
    else this.addFields(value);
  }

  /** Adds the values of the fields that have the name of a credential. */
  addFields(text: string): void {
    for (const [, name = '', value = ''] of FIELDS.flatMap((pattern) => [...text.matchAll(pattern)]))
      if (CREDENTIAL.test(name) && !value.startsWith('{{')) for (const each of [value, jsonDecoded(value)]) this.add(each);
  }

  /** A program can quote a secret in JSON or in a URL. A line that has one only after its decoding is shown decoded. */
  mask(text: string): string {
    if (this.values.size === 0) return text;
    return this.replaced(text).replace(/.+/g, (line) =>
      [jsonDecoded, percentDecoded, formDecoded].reduce((shown, decode) => {
        const decoded = decode(shown);
        const masked = decoded === shown ? decoded : this.replaced(decoded);
        return masked === decoded ? shown : masked;
      }, line),
    );
  }

  private addForm(text: string): void {
    for (const field of text.split('&')) {
      const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(field) ?? [];
      if (CREDENTIAL.test(formDecoded(name))) for (const each of [value, formDecoded(value)]) this.add(each);
    }
  }

  /** A part of a multipart body has its headers, an empty line and its value. */
  private addPart(part: string): void {
    const gap = /\r?\n\r?\n/.exec(part)?.index ?? 0;
    if (CREDENTIAL.test(/;\s*name="?([^";\r\n]*)/i.exec(part.slice(0, gap))?.[1] ?? '')) this.add(part.slice(gap));
  }

  private replaced(text: string): string {
    const patterns = [...this.values].filter((value) => text.includes(value)).sort((one, other) => other.length - one.length);
    return patterns.reduce((rest, value) => {
      if (value.length >= SHORTEST_ANYWHERE) return rest.replaceAll(value, MASK);
      return rest.replace(new RegExp(`(?<![a-z\\d])${value.replace(/[^\w\s]/g, '\\$&')}(?![a-z\\d])`, 'gi'), MASK);
    }, text);
  }
}
