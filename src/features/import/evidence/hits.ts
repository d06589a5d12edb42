// The names and addresses of known components in the files of programs.
import { activeSettings, addressesIn, type Address } from '../addresses.js';
import { ensure, only, unique } from '../data.js';
import { isBackground, isProgram, isQueue, isRouter, isSource, isStore, isExternal } from '../kinds.js';
import type { Component } from '../system.js';
import { valueOf, type Line } from './lines.js';
import type { Program, Programs } from './programs.js';

export interface Hit {
  readonly from: Component;
  readonly to: Component;
  readonly line: Line;
  /** A `default` is an address that a variable outside of the sources could replace. A `weak` hit is only worth a question. */
  readonly strength: 'stated' | 'default' | 'weak';
}

/** A quoted text that begins with an address, or a name that is given to a client. */
const LITERAL =
  /["'`]((?:[a-z+:]{2,20}:\/\/|(?:server|host)=|[\w.-]+:\d{2,5}\b)[^"'`]*)|(?:host\w{0,4}["']? ?[=:] ?|@\w*client\((?:\w+ ?= ?)?)["']([\w.-]+)["']/gi;
const WORD = /["'`/@=]([a-z][\w-]*)(?=[:"'`/.;])/gi;
const MESSAGE = /\b(?:log\w*|print\w*|console|raise|throw|help\w*|placeholder|examples?|description)\b|[=!]=/i;
/** Registration and links for browsers are no requests. */
const NO_REQUEST = /(?:^|_)(?:eureka|discovery|origin|whitelist|allowlist|csp|swagger|springdoc|authorization_uri)(?:_|$)/;

/** The name of a resource of a cloud is no host name. */
const hasHostName = ({ image, jobsIn, knownBy }: Component): boolean =>
  image !== undefined || jobsIn !== undefined || knownBy === 'operator';

/** `within` narrows the search of source code to some files. */
export function hitsOf(
  programs: readonly Program[],
  components: readonly Component[],
  files: Programs,
  within?: ReadonlySet<string>,
): Hit[] {
  const byHost = Map.groupBy(
    components
      .filter((each) => !isSource(each) && !isExternal(each) && !isBackground(each))
      .flatMap((component) => unique([component.name, ...component.aliases]).map((name) => ({ name, component }))),
    ({ name }) => name.toLowerCase(),
  );
  const resolve = ({ host, scheme = '' }: Address, from: Component): Component | undefined => {
    const [name = '', scope, ...rest] = host.replace(/\.svc(?:\..*)?$/, '').split('.');
    const all = unique(byHost.get(name)?.map(({ component }) => component) ?? []).filter(
      (each) =>
        rest.length === 0 &&
        (scope === undefined || scope === each.scope || (!each.scope && host.includes('.svc'))) &&
        !/^(?:file|s3|gs|sqlite3?|unix|classpath)$/.test(scheme) &&
        !(isProgram(each) && /sql|postgres|redis|mongo|amqp/.test(scheme)),
    );
    const found = only(all) ?? only(all.filter((each) => hasHostName(each) && each.scope === (scope ?? from.scope)));
    // The address of a router is mostly the public one of the program.
    return found && found !== from && !isRouter(found) ? found : undefined;
  };
  const wordsIn = (text: string): string[] =>
    [...text.matchAll(WORD)].map(([, word = '']) => word.toLowerCase()).filter((word) => byHost.has(word));
  const addressesInCode = (text: string): Address[] =>
    [...text.matchAll(LITERAL)].flatMap(([, address, name]) => addressesIn({ key: 'host', value: address ?? name ?? '' }));
  const mayCall = (text: string): boolean => {
    const words = wordsIn(text);
    return (
      words.length > 0 &&
      (words.some((word) => word.includes('-')) || addressesInCode(text).some(({ host }) => byHost.has(host.replace(/\..*/, ''))))
    );
  };
  const mentions = new Map<readonly string[], Line[]>();
  return programs.flatMap(({ component: from, siblings, variables, lines, uncertain, code }) => {
    const servers = siblings.filter((each) => !isBackground(each));
    const isOneApplication = servers.length < 2 || siblings.every(({ image }) => image !== undefined && image === from.image);
    // The programs of one folder share its stores. Which of them calls another program is not known.
    const isCaller = (to: Component, { path }: Line): boolean =>
      siblings.length === 1 ||
      path.includes(`/${from.name}.`) ||
      (isStore(to) || isQueue(to) ? isOneApplication && (servers.length < 3 || !code.includes(path)) : only(servers) === from);
    const hit = (line: Line, addresses: readonly Address[], strength: Hit['strength']): Hit[] =>
      unique(addresses.flatMap((address) => resolve(address, from) ?? []))
        .filter((to) => isCaller(to, line) || !siblings.includes(to))
        .map((to) => ({ from, to, line, strength: hasHostName(to) && isCaller(to, line) ? strength : 'weak' }));
    const strengthOf = (unset: readonly string[]): Hit['strength'] => (unset.length > 0 && variables.has('*') ? 'default' : 'stated');
    const configured = (own: readonly Line[], strength?: 'weak'): Hit[] =>
      activeSettings([...variables.values(), ...own.map((line) => ({ key: line.key, ...valueOf(line.value, variables), line }))]).flatMap(
        (setting) => {
          if (
            !('line' in setting) ||
            NO_REQUEST.test(setting.key) ||
            wordsIn(`"${setting.value.replace(/[\s,[\]()]/g, '"')}"`).length === 0
          )
            return [];
          const { key, value, line, unset } = setting;
          // Under a key such as `backend`, a word is the name of a driver. In code, one without quotes is a variable.
          const isHost =
            /(?:hosts?|hostname|addr|address(?:es)?|servers|brokers|service_id)$/.test(key) &&
            (/["']/.test(line.value) || !/\.(?:py|rb|[jt]s)$/.test(line.path));
          return /(?:password|secret|token|key)$/.test(key)
            ? []
            : hit(line, addressesIn({ key: isHost ? 'host' : '', value }), strength ?? strengthOf(unset));
        },
      );
    const inCode = ensure(mentions, code, () =>
      code
        .filter((path) => (within?.has(path) ?? true) && mayCall(files.repository.text(path)))
        .flatMap((path) => files.lines(path))
        .filter(({ text, key }) => mayCall(text) && !MESSAGE.test(text) && !NO_REQUEST.test(key) && !/cors|origin/i.test(text)),
    );
    const coded = activeSettings(files.repository.spend('lines', inCode.length, from.code ?? '') ? inCode : []).flatMap((line) => {
      // The deployment replaces the default of a variable that it sets.
      if (line.text.match(/\b[A-Z][A-Z\d_]+\b/g)?.some((name) => variables.has(name))) return [];
      const names = /client|url|host|connect|dial|invoke/i.test(line.text) ? wordsIn(line.text).filter((word) => word.includes('-')) : [];
      const isActive = (line.profile ?? 'production') === 'production';
      return [
        ...hit(line, addressesInCode(line.text), isActive ? strengthOf(valueOf(line.text, variables).unset) : 'weak'),
        ...hit(
          line,
          names.map((host) => ({ host })),
          'weak',
        ),
      ];
    });
    return [...configured(lines), ...coded, ...configured(uncertain, 'weak')];
  });
}
