/** The endings of keys whose values are secrets. */
const SECRET_WORD = 'pass(?:word|wd|phrase)?|pwd|secret|token|key|auth(?:orization)?|credentials?|signature|sig|salt';
const SECRET_KEY = new RegExp(`(?:${SECRET_WORD})$`, 'i');

const VALUE = String.raw`(?:\\?"(?:\\.|[^"\\])*"?|'[^']*'?|\{[^}]*\}|[^\s;][^;]*(?=;\w)|\S+)`;
/** The texts before a secret: in a connection string, in JSON, in a header or in a command line. */
const KEYS = [
  String.raw`(?:${SECRET_WORD})(?: *=|["']? *:(?= *["'])|\\?["'] *:) *`,
  String.raw`(?<!-)passw(?:or)?d *: *`,
  String.raw`(?<!\S)--[\w-]*(?:${SECRET_WORD}) +`,
  String.raw`\b(?:bearer|basic) +(?=[^\s\d=]*[\d=]|\S{20})(?=\S{8})`,
];
/** The value of such a header has spaces, and lasts to the end of the text. */
const HEADER = /(?<![a-z\d])((?:(?:proxy-)?authorization|(?:set-)?cookie|x-[\w-]{0,40}(?:key|token|secret)): ).*/is;
const KEYED = new RegExp(`(${KEYS.join('|')})${VALUE}`, 'gi');

const URL_START = /(?<![a-z\d+])[a-z\d+]+:\/\//gi;
/** Hosts with their ports. Both can be variables. */
const AUTHORITY =
  /^(?:\[[\da-f:.]+\]|(?:\$\{[^\s}]*\}|[\w.%$*-])*)(?::(?:\d*|\$\w+|\$[{(][^\s})]*[})]))?(?:,[\w.-]+(?::\d+)?)*(?=[/?#]|[,;"')\]]*(?:\s|$)|;\w)/i;

/** No address is longer, and no output shows more of a text. */
const MAX_LENGTH = 4096;

/** The beginning of a long text, in whole words: a part of a word could lack the sign of its secret. */
export function shortened(written: string): string {
  return written.length > MAX_LENGTH ? written.slice(0, Math.max(0, written.lastIndexOf(' ', MAX_LENGTH))) : written;
}

/** True when the name of a variable or an option says that its value is a secret. */
export function isSecretKey(key: string): boolean {
  return SECRET_KEY.test(key);
}

/** A text without the users, passwords and query strings of its addresses, and without the values of secret keys. Hosts stay. */
export function withoutCredentials(whole: string): string {
  const written = shortened(whole);
  if (!/[\s:=?#]/.test(written)) return written;
  const starts = [...written.matchAll(URL_START)].map(({ 0: scheme, index }) => ({ scheme, index }));
  const urls = starts.map(({ scheme, index }, position) => {
    const rest = written.slice(index + scheme.length, starts[position + 1]?.index);
    // A segment of the path can be the e-mail address of a person.
    return (
      scheme + withoutUser(rest, /^(?:http|ws)s?:/i.test(scheme)).replace(/^[^\s?]*/, (url) => url.replace(/\/[^/@]+@[^/]*/g, '/{id}'))
    );
  });
  return (written.slice(0, starts[0]?.index) + urls.join(''))
    .replace(/(?<![\w.%+-])[\w.%+-]*:(?!\/\/)(?:(?!:\/\/|;\w+=)\S)*@(?!sha\d+:)/g, '')
    .replace(/(?<!\$\{\w+:?)\?(?![\s"')\]]|$)(?:(?![,;][a-z\d+]+:\/\/)\S)*|(?<=\/[^\s#]*)#\S*=\S*/gi, '')
    .replace(HEADER, '$1***')
    .replace(KEYED, '$1***');
}

/** The part of a URL after `://`, from its host on. Passwords are often not escaped, so they can contain any character. */
function withoutUser(rest: string, isWeb: boolean): string {
  const word = /^\S*/.exec(rest)?.[0] ?? '';
  // An `@` in the path of a web address, or in a query string, does not end a password.
  if (AUTHORITY.test(rest) && (isWeb ? !/^[^/?#]*@/.test(word) : !word.replace(/[?;][\w.-]+=.*/, '').includes('@'))) return rest;
  const query = word.search(/(?<=@[^@/]*\/[^@]*)\?[\w.-]+=/);
  const end = isWeb ? /^[^/?#]*@(?=[\w-]+[.:][\w.:-]+[/?#])/.exec(word)?.[0].length : undefined;
  const user = end ?? ((query < 0 ? word : word.slice(0, query)).lastIndexOf('@') + 1 || rest.indexOf('@') + 1);
  // Without an `@`, the address was cut off in its password.
  return user > 0 ? rest.slice(user) : rest.replace(/^([^\s:/]*):\S*/, '$1');
}
