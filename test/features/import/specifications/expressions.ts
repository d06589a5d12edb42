// Random expressions of Terraform, and their values by our evaluator.
import { Budget } from '../../../../src/features/import/limits.js';
import { evaluate } from '../../../../src/features/import/terraform/evaluate.js';
import { parseHcl } from '../../../../src/features/import/terraform/hcl-parser.js';

export function valueOf(expression: string): unknown {
  const none = (): undefined => undefined;
  const [block] = parseHcl(`locals {\n x = ${expression}\n}`, 'a.tf');
  return evaluate(block?.attributes.get('x'), { budget: new Budget(), names: {}, declared: none, member: none, file: none });
}

/** Returns whole numbers below its argument. */
export function seeded(seed: number): (below: number) => number {
  let state = seed;
  return (below) => Math.floor(((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32) * below);
}

/** The forms of each type. A capital letter after `@` stands for an expression of that type. The forms before `|` have no operands. */
const FORMS: Record<string, string> = {
  N: `0 ; 1 ; 2 ; 3 ; 10 ; 255 ; 0.5 ; 1e2 | (@N + @N) ; (@N - @N * @N) ; (-1 - -@N) ; (@N / 4) ; (@I % 3) ; (@B ? @N : @N) ; abs(@N) ; ceil(@N) ; floor(@N) ;
    min(@N, @N) ; max([@N, @N]...) ; pow(@I, 2) ; signum(@I) ; sum([@N, @N]) ; length(@S) ; length(@L) ; length(@M) ; length(@T) ; index(@L, @S) ;
    tonumber(@S) ; ("2" + @N) ; length(regexall(@R, @S)) ; try(@N, 7) ; element(range(@I), @I) ; sum(range(@I, @I)) ; (0.1 + 0.2)`,
  I: '0 ; 1 ; 2 ; 3 ; 5 ; -1 ; -2 | length(@L)',
  B: `true ; false | (!@B) ; (@B && @B || @B) ; (@N < @N) ; (@N >= @N) ; (@S == @S) ; (@N == @S) ; (@L == @L) ; (@M != @M) ; (@T == @T) ; (@S == null) ; can(@S) ;
    can(regex(@R, @S)) ; contains(@L, @S) ; contains(@T, @S) ; startswith(@S, @S) ; endswith(@S, @S) ; strcontains(@S, @S) ; alltrue([@B, @B]) ;
    anytrue([@B, "true"]) ; tobool(@S) ; (tolist(@L) == []) ; ({ b = 2, a = 1 } == { a = 1, b = 2 })`,
  S: String.raw`"" ; "a" ; "b" ; "a-b_c d" ; " a\n" ; "true" ; "10" ; "9" ; "Aurora-mysql" ; "e\u0301\U0001F600" ; "$#{a} %%{b} $ %" ; "<\"\\>" | "x#{@S}#{@N}" ;
    "a #{~ @S ~} b" ; "%{ if @B ~} a %{~ else } b %{~ endif } c" ; "%{ if @B }#{@N}%{ endif }" ; "%{ for k, v in @M ~} #{k}=#{v} %{ endfor ~} ." ;
    (<<-E¶    a¶¶      #{@S} b¶    E¶) ; (<<E¶  a¶ %{ for v in @L ~}¶ #{v}¶ %{~ endfor ~}¶E¶) ; (<<-E¶  %{ if @B ~}¶    a¶  %{ endif ~}¶  b¶E¶) ; (<<-E¶#{@N}¶  a¶E¶) ;
    (@B ? @S : @S) ; lower(@S) ; upper(@S) ; title(@S) ; chomp(@S) ; trimspace(@S) ; trim(@S, "a ") ; trimprefix(@S, @S) ; trimsuffix(@S, @S) ; substr(@S, @I, @I) ;
    replace(@S, @S, @S) ; replace(@S, "/(a+)(-)?/", "<$2$#{1}$1x>") ; replace(@S, "/b*/", "-") ; join(@S, @L, @L) ; join("", @T) ; coalesce(@S, null, @S) ; tostring(@N) ;
    format("%s-%02d|%-4s|%5v", @S, @I, @S, @N) ; format("%q %t %x %+.2f%%", @S, @B, @I, @N) ; format("%[2]s %[1]v %.1s", @L, @S) ; format("%d", @N) ; jsonencode(@M) ;
    jsonencode([@N, @B, null, @T]) ; @L[@I] ; @M["a"] ; @M.b ; lookup(@M, @S, "z") ; element(@L, abs(@I)) ; one(@L) ; try(@S, @S) ; try({ k = @S }, { k = "z" }).k ; regex("[a-z]+", @S)`,
  R: String.raw`"a" ; "^a.*c" ; "(?i)AURORA|b" ; "\\d+" ; "[[:alpha:]]*" ; "(?P<x>a)(?P<y>-)?" ; "(a)|(b)" ; "^$" |`,
  L: `[] ; ["a"] ; ["b", "a", "b"] ; ["10", "", "9"] | [@S, @S,] ; concat(@L, @L) ; compact(@L) ; distinct(@L) ; reverse(@L) ; sort(@L) ; slice(@L, @I, @I) ; flatten([@L, [@T]]) ;
    split(@S, @S) ; keys(@M) ; values(@M) ; tolist(@T) ; tolist([@N, @S]) ; [for v in @L : upper(v) if v != @S] ; [for k, v in @M : "#{k}#{v}"] ; [for k, v in @T : k] ;
    coalescelist(@L, @L) ; formatlist("%s:%s", @L, @S) ; [{ a = @S }, { a = @S }][*].a ; @S[*] ; [for p in setproduct(@L, @L) : join("/", p)] ; regexall("[a-z]", @S) ;
    jsondecode(jsonencode(@L))`,
  T: 'toset([]) ; toset(["b", "a", "b"]) | toset(@L) ; setunion(@T, @L) ; setintersection(@L, @T) ; setsubtract(@T, @L)',
  M: `{} ; { b = "1", a = "2" } ; { 10 = "a", "9" : "b" } | { (@S) = @S¶ a = @S } ; merge(@M, null, @M) ; tomap(@M) ; zipmap(@L, @L) ; { for v in @L : v => @S } ;
    { for k, v in { for v in @L : v => v... } : k => join("", v) } ; yamldecode("{a: x, b: 'y'}")`,
};

export function randomExpression(pick: (below: number) => number, type = 'NBSSSLTM'.charAt(pick(8)), depth = 3): string {
  const [plain = '', compound = ''] = (FORMS[type] ?? '').split(/ \|(?: |$)/);
  const forms = (depth === 0 || compound === '' || (depth < 3 && pick(2) === 0) ? plain : compound).split(/ ;\s+/);
  return (forms[pick(forms.length)] ?? '')
    .replaceAll('#{', () => '${')
    .replaceAll('¶', '\n')
    .replace(/@([A-Z])/g, (_, inner: string) => randomExpression(pick, inner, depth - 1));
}
