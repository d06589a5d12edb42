// The encodings that a rehearsal applies to the values of a request, and the decodings that find a secret in the output of a program.

export const ENCODINGS = {
  /** `{{%name}}`. */
  component: percentEncoded,
  /** A whole URL or form. Its separators and its `%XX` stay. */
  url: (text: string): string => text.replace(/%(?![\da-f]{2})|[^\w!#$%&'()*+,./:;=?@[\]~-]+/gi, percentEncoded),
  /** The least that a request line needs. */
  printable: (text: string): string => text.replace(/[^\x21-\x7e]+/g, percentEncoded),
  /** The inside of a JSON string. */
  json: (text: string): string => JSON.stringify(text).slice(1, -1),
};

export type Encoding = keyof typeof ENCODINGS;

/** A lone surrogate cannot be encoded, so it is replaced. */
function percentEncoded(text: string): string {
  return encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'));
}

/** Control characters stay encoded, because a terminal would act on them. */
const unlessControl = (decoded: string, escape: string): string => (/\p{Cc}/u.test(decoded) ? escape : decoded);

export function percentDecoded(text: string): string {
  return text.replace(/%[0-7][\da-f]|(?:%[89a-f][\da-f])+/gi, (escape) =>
    unlessControl(new TextDecoder().decode(Uint8Array.from(escape.slice(1).split('%'), (hex) => Number.parseInt(hex, 16))), escape),
  );
}

export function formDecoded(text: string): string {
  return percentDecoded(text.replaceAll('+', ' '));
}

export function jsonDecoded(text: string): string {
  return text.replace(/\\(?:u[\dA-Fa-f]{4}|["\\/])/g, (escape) => unlessControl(JSON.parse(`"${escape}"`) as string, escape));
}
